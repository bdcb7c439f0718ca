package io.yike.kit.loop;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.Set;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Provides the service's [Activity]. Spring Boot registers it with the transaction manager, as a listener.
@AutoConfiguration(
        afterName = {
            "io.yike.kit.KitAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration"
        })
class ActivityAutoConfiguration {

    private static final Set<String> READING_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    @Bean
    Activity activity(@Value("${yike.single-instance:false}") boolean isSingleInstance, JdbcClient jdbc, Clock clock) {
        return new Activity(isSingleInstance, jdbc, clock);
    }

    /// Counts requests as changes, because a request can write with a single statement outside any transaction.
    @Bean
    FilterRegistrationBean<Filter> activityFilter(Activity activity) {
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>((request, response, chain) -> {
            try {
                chain.doFilter(request, response);
            } finally {
                if (request instanceof HttpServletRequest http && !READING_METHODS.contains(http.getMethod())) {
                    activity.recordChange();
                }
            }
        });
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE + 30);
        return filter;
    }
}
