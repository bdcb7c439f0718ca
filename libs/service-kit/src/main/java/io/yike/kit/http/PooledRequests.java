package io.yike.kit.http;

import java.time.Duration;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;

/// Sends requests to other services on the calling thread, over pooled connections. The JDK's client hands
/// each call through several threads, which costs more CPU than the call itself.
///
/// It never repeats a request: [ResilientExchanges] decides when that is safe.
final class PooledRequests extends HttpComponentsClientHttpRequestFactory {

    /// The pool size. It is so large that no call waits for a connection; the bulkheads limit concurrency instead.
    private static final int MAX_CONNECTIONS = 4096;

    /// How long an idle connection stays open. It is well below Tomcat's idle timeout, so that a server never
    /// closes a connection just as it is reused.
    private static final TimeValue MAX_IDLE = TimeValue.ofSeconds(10);

    /// How long a connection is reused. The next one resolves the name again, and so follows a service that has moved.
    private static final TimeValue MAX_AGE = TimeValue.ofSeconds(5);

    PooledRequests(Duration connectTimeout, Duration readTimeout) {
        super(HttpClients.custom()
                .useSystemProperties()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .useSystemProperties()
                        .setMaxConnTotal(MAX_CONNECTIONS)
                        .setMaxConnPerRoute(MAX_CONNECTIONS)
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(Timeout.of(connectTimeout))
                                .setSocketTimeout(Timeout.of(readTimeout))
                                .setTimeToLive(MAX_AGE)
                                // Validate the connection before every use. A request
                                // on a connection that the server has closed fails in
                                // a way that is not safe to retry.
                                .setValidateAfterInactivity(TimeValue.ZERO_MILLISECONDS)
                                .build())
                        .build())
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setAuthenticationEnabled(false)
                        .setProtocolUpgradeEnabled(false)
                        .build())
                .evictIdleConnections(MAX_IDLE)
                .disableAutomaticRetries()
                .disableCookieManagement()
                .disableContentCompression()
                .disableAuthCaching()
                .disableConnectionState()
                .build());
    }
}
