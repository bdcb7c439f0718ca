package io.yike.kit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.yike.kit.testing.Engines;
import io.yike.proxy.TcpProxy;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Starts the pool and the migrations as a service does, while PostgreSQL is unreachable.
@Tag("extended")
@ExtendWith(OutputCaptureExtension.class)
class LateDatabaseTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void waitsForTheDatabaseAndLogsIt(boolean migrates, CapturedOutput output) throws Exception {
        var database = Engines.freshDatabase();
        int port = URI.create(database.url().substring("jdbc:".length())).getPort();
        int earlierOutput = output.length();
        try (var network = new TcpProxy("127.0.0.1", port)) {
            network.cut();
            String url = database.url().replace(":" + port, ":" + network.port());
            var service = new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(
                            DataSourceAutoConfiguration.class,
                            FlywayAutoConfiguration.class,
                            FailoverAutoConfiguration.class,
                            Class.forName("io.yike.kit.migration.MigrationAutoConfiguration")))
                    .withPropertyValues(
                            "yike.profile=production",
                            "spring.datasource.url=" + url,
                            "spring.datasource.username=" + database.user(),
                            "spring.datasource.password=" + database.password(),
                            "spring.datasource.hikari.connection-timeout=1000",
                            "spring.flyway.enabled=" + migrates,
                            "spring.flyway.locations=classpath:db/kit",
                            "spring.flyway.url=" + url,
                            "spring.flyway.user=" + database.user(),
                            "spring.flyway.password=" + database.password());

            var start = CompletableFuture.runAsync(
                    () -> service.run(context -> {
                        var source = context.getBean(DataSource.class);
                        assertThat(JdbcClient.create(source)
                                        .sql("SELECT to_regclass('outbox_event') IS NOT NULL")
                                        .query(Boolean.class)
                                        .single())
                                .isEqualTo(migrates);
                        assertThat(source.unwrap(HikariDataSource.class).getDataSource())
                                .isInstanceOf(PrimaryDataSource.class);
                    }),
                    Thread::startVirtualThread);
            await().atMost(Duration.ofMinutes(2))
                    .until(() ->
                            start.isDone() || output.getAll().indexOf("Waiting for PostgreSQL", earlierOutput) >= 0);
            network.open();

            start.get(2, TimeUnit.MINUTES);
        }
    }
}
