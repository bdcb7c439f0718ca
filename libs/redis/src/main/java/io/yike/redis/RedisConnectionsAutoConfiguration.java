package io.yike.redis;

import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.NettyCustomizer;
import io.lettuce.core.resource.Transports;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.resolver.dns.DnsAddressResolverGroup;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/// Adjusts Spring Boot's Redis client, so that it finds a new primary within about a second.
@AutoConfiguration
public class RedisConnectionsAutoConfiguration {

    /// The maximum delay between reconnection attempts. Lettuce's default grows to 30 s, which would double the
    /// outage of a failover.
    private static final Duration LONGEST_RECONNECT_DELAY = Duration.ofMillis(500);

    private static final int DNS_CACHE_SECONDS = 2;

    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    @Bean
    static RedisSettingsMerger redisSettingsMerger() {
        return new RedisSettingsMerger();
    }

    @Bean
    ClientResourcesBuilderCustomizer redisReconnects() {
        return resources -> resources
                .reconnectDelay(Delay.exponential(Duration.ZERO, LONGEST_RECONNECT_DELAY, 2, TimeUnit.MILLISECONDS))
                .addressResolverGroup(resolvers())
                .nettyCustomizer(new NettyCustomizer() {
                    @Override
                    public void afterChannelInitialized(Channel channel) {
                        channels.add(channel);
                        channel.pipeline().addFirst(new ReplyTimeout());
                    }
                });
    }

    /// Lettuce's default resolver, with a short cache. It would keep an address for its TTL, which is 600 s in Docker.
    private static DnsAddressResolverGroup resolvers() {
        return new DnsAddressResolverGroup(new DnsNameResolverBuilder()
                .datagramChannelType(Transports.datagramChannelClass())
                .socketChannelType(Transports.socketChannelClass().asSubclass(SocketChannel.class))
                .ttl(0, DNS_CACHE_SECONDS));
    }

    @Bean
    SentinelPoller sentinelPoller(LettuceConnectionFactory redis) {
        return new SentinelPoller(redis, channels);
    }
}
