package io.yike.gateway.request;

import io.netty.channel.ChannelOption;
import java.time.Duration;
import org.springframework.cloud.gateway.config.HttpClientCustomizer;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.stereotype.Component;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/// Makes the gateway's HTTP clients follow a service that comes back at another address.
@Component
public final class ServiceConnections implements HttpClientCustomizer {

    /// Netty would keep an address for its TTL, which is 600 s in Docker.
    private static final Duration DNS_CACHE = Duration.ofSeconds(2);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /// The pool of the gateway's own requests. Its polls would otherwise keep a connection to an old address in use.
    private static final ConnectionProvider POOL = ConnectionProvider.builder("gateway")
            .maxConnections(500)
            .maxLifeTime(Duration.ofSeconds(5))
            .build();

    /// A connector for the gateway's own requests.
    public static ClientHttpConnector connector(Duration responseTimeout) {
        return new ReactorClientHttpConnector(withShortDnsCache(HttpClient.create(POOL))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.toIntExact(CONNECT_TIMEOUT.toMillis()))
                .responseTimeout(responseTimeout));
    }

    /// Adjusts the client that forwards requests.
    @Override
    public HttpClient customize(HttpClient client) {
        return withShortDnsCache(client);
    }

    private static HttpClient withShortDnsCache(HttpClient client) {
        return client.resolver(names -> names.cacheMaxTimeToLive(DNS_CACHE));
    }
}
