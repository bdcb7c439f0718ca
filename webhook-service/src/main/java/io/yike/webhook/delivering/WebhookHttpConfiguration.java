package io.yike.webhook.delivering;

import io.yike.webhook.WebhookSettings;
import io.yike.webhook.subscribing.AddressRules;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.ssl.SSLContexts;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/// Configures the HTTP client for webhooks. Its [CheckedResolver] is the only place that decides to which addresses it
/// connects (decision 0004).
@Configuration(proxyBeanMethods = false)
class WebhookHttpConfiguration {

    private static final int MAX_LINE_LENGTH = 8192;
    private static final int MAX_HEADERS = 100;
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration CONNECTION_LIFETIME = Duration.ofMinutes(5);

    @Bean(destroyMethod = "close")
    CheckedResolver checkedResolver(AddressRules rules, WebhookSettings settings) {
        return new CheckedResolver(
                rules, InetAddress::getAllByName, settings.sending().resolveWithin());
    }

    @Bean(destroyMethod = "close")
    WebhookHttpClient receivers(CheckedResolver resolver, WebhookSettings settings, Clock clock) {
        return new WebhookHttpClient(
                client(resolver, settings.sending(), SSLContexts.createSystemDefault()), settings.sending(), clock);
    }

    /// The HTTP client for browsers' push services. It is created only if Web Push is configured.
    @Lazy
    @Bean(destroyMethod = "close")
    PushServices pushServices(CheckedResolver resolver, WebhookSettings settings) {
        return new PushServices(
                client(resolver, settings.sending(), SSLContexts.createSystemDefault()),
                settings.sending().allWithin());
    }

    static CloseableHttpClient client(CheckedResolver resolver, WebhookSettings.Sending settings, SSLContext tls) {
        var connections = PoolingHttpClientConnectionManagerBuilder.create()
                .setDnsResolver(resolver)
                .setTlsSocketStrategy(new DefaultClientTlsStrategy(tls))
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(Http1Config.custom()
                                .setMaxLineLength(MAX_LINE_LENGTH)
                                .setMaxHeaderCount(MAX_HEADERS)
                                .build())
                        .build())
                // The pool is large enough that endpoints on one host never wait for each other's
                // connections. The number of leased deliveries limits the requests instead.
                .setMaxConnTotal(settings.atOnce() * 2)
                .setMaxConnPerRoute(settings.atOnce() * 2)
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(Timeout.of(settings.connectWithin()))
                        .setSocketTimeout(Timeout.of(settings.silentFor()))
                        .setTimeToLive(TimeValue.ofSeconds(CONNECTION_LIFETIME.toSeconds()))
                        .setIdleTimeout(Timeout.of(IDLE_TIMEOUT))
                        .setValidateAfterInactivity(TimeValue.ofMilliseconds(500))
                        .build())
                .build();
        return HttpClientBuilder.create()
                .setConnectionManager(connections)
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setResponseTimeout(Timeout.of(settings.silentFor()))
                        .setConnectionRequestTimeout(Timeout.of(settings.connectWithin()))
                        .setProtocolUpgradeEnabled(false)
                        .setRedirectsEnabled(false)
                        .setAuthenticationEnabled(false)
                        .build())
                .setUserAgent("Yike-Webhooks/1")
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableAuthCaching()
                .disableCookieManagement()
                // Compression is off, because a small compressed response can expand to a huge one.
                .disableContentCompression()
                .evictExpiredConnections()
                .evictIdleConnections(TimeValue.ofSeconds(IDLE_TIMEOUT.toSeconds()))
                .build();
    }
}
