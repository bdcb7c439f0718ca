package io.yike.kit.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.cert.CertificateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;

class StartupDataSourceTest {

    private final SQLException wrongPassword = new SQLException("password authentication failed", "28P01");
    private final SQLException refused = new SQLException("connection refused", "08001");

    @Test
    void retriesAnUnavailableServerAndAPoolTimeoutButNotAWrongPassword() {
        var source = failingWith(refused, new SQLTransientConnectionException("timed out"), wrongPassword);

        assertThatThrownBy(source::getConnection).isSameAs(wrongPassword);
    }

    @Test
    void doesNotRetryAnEmptyPasswordOrAnUntrustedCertificate() {
        for (var failure : List.of(
                new SQLException("no password", "08004"),
                new SQLException("SSL error", "08006", new CertificateException()))) {
            assertThatThrownBy(failingWith(failure)::getConnection).isSameAs(failure);
        }
    }

    @Test
    void doesNotWaitAfterTheStart() {
        var source = failingWith(refused);

        source.endStartup();

        assertThatThrownBy(source::getConnection).isSameAs(refused);
    }

    @Test
    void doesNotMakeOtherThreadsWait() {
        var source = CompletableFuture.supplyAsync(() -> failingWith(refused), Thread::startVirtualThread)
                .join();

        assertThatThrownBy(source::getConnection).isSameAs(refused);
    }

    private static StartupDataSource failingWith(SQLException... failures) {
        var remaining = List.of(failures).iterator();
        return new StartupDataSource(new DelegatingDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                throw remaining.next();
            }
        });
    }
}
