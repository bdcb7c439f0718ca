package io.yike.kit.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/// Makes the connection pool wait for PostgreSQL at the start, and follow a failover.
@AutoConfiguration
class FailoverAutoConfiguration {

    @Bean
    static FollowPrimary followPrimary(Environment environment) {
        return new FollowPrimary("production".equals(environment.getProperty("yike.profile"))
                && environment.getProperty("yike.watch-primary", Boolean.class, true));
    }

    @Bean
    static AwaitDatabase awaitDatabase(ApplicationContext service) {
        return new AwaitDatabase(service);
    }

    /// Wraps the pool in a [StartupDataSource], which waits until the service is ready.
    static final class AwaitDatabase implements BeanPostProcessor, ApplicationListener<ApplicationReadyEvent> {

        private final ApplicationContext service;
        private final List<StartupDataSource> sources = new CopyOnWriteArrayList<>();

        AwaitDatabase(ApplicationContext service) {
            this.service = service;
        }

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof HikariDataSource pool)) {
                return bean;
            }
            var source = new StartupDataSource(pool);
            sources.add(source);
            return source;
        }

        @Override
        public void onApplicationEvent(ApplicationReadyEvent event) {
            // The events of child contexts arrive here too.
            if (event.getApplicationContext().equals(service)) {
                sources.forEach(StartupDataSource::endStartup);
            }
        }
    }

    /// Connects a pool through a [PrimaryWatch] if its JDBC URL has several hosts. In production it also does so
    /// for a single host, whose address may move to a new primary, unless `yike.watch-primary` is false.
    static final class FollowPrimary implements BeanPostProcessor, DisposableBean, Ordered {

        private final boolean watchesSingleHost;
        private final List<PrimaryWatch> watches = new CopyOnWriteArrayList<>();

        FollowPrimary(boolean watchesSingleHost) {
            this.watchesSingleHost = watchesSingleHost;
        }

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof HikariDataSource pool && pool.getJdbcUrl() != null && pool.getDataSource() == null) {
                int hosts = PrimaryWatch.hostUrls(pool.getJdbcUrl()).size();
                if (hosts > 1 || (hosts == 1 && watchesSingleHost)) {
                    follow(pool);
                }
            }
            return bean;
        }

        private void follow(HikariDataSource pool) {
            var properties = new Properties();
            pool.getDataSourceProperties().forEach((key, value) -> properties.put(key, value.toString()));
            properties.put("user", Objects.requireNonNullElse(pool.getUsername(), ""));
            properties.put("password", Objects.requireNonNullElse(pool.getPassword(), ""));
            var watch = new PrimaryWatch(pool.getJdbcUrl(), properties);
            watches.add(watch);
            var source = new PrimaryDataSource(watch, properties, Duration.ofMillis(pool.getConnectionTimeout()));
            watch.start(source::abortEnded);
            pool.setDataSource(source);
        }

        /// Any order runs this before the unordered [AwaitDatabase] hides the pool.
        @Override
        public int getOrder() {
            return LOWEST_PRECEDENCE;
        }

        @Override
        public void destroy() {
            watches.forEach(PrimaryWatch::close);
        }
    }
}
