package io.yike.cli.backup;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.ExternalRedis;
import io.yike.cli.stack.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/// The operator's own broker and Redis. Their data of the city is newer than the backup, so a restore deletes it.
record ExternalEngines(Optional<AmqpAddress> broker, Optional<ExternalRedis> redis) {

    private static final int TIMEOUT_MILLIS = 30_000;

    /// A Lua script that counts the keys of sessions and couriers' positions, and optionally deletes them. It
    /// leaves other programs' keys alone.
    private static final String SCAN = """
            local found = 0
            for _, pattern in ipairs({'session:*', 'session-turn:*', 'sessions-of:*', 'yike:*'}) do
              local cursor = '0'
              repeat
                local page = redis.call('SCAN', cursor, 'MATCH', pattern, 'COUNT', 1000)
                cursor = page[1]
                for _, key in ipairs(page[2]) do
                  found = found + 1
                  if ARGV[1] == 'true' then redis.call('DEL', key) end
                end
              until cursor == '0'
            end
            return found
            """;

    /// The external broker and Redis that a start of this folder would use.
    static ExternalEngines of(DataFolder data, Map<String, String> environment) throws IOException {
        if (Files.notExists(data.of(Settings.FILE))) {
            return new ExternalEngines(brokerOf(environment), Optional.empty());
        }
        var settings = Settings.read(data.root(), environment);
        var secrets = Secrets.in(data.of(CityFiles.SECRETS));
        return new ExternalEngines(
                settings.find(Setting.RABBITMQ)
                        .map(addresses -> new AmqpAddress(
                                addresses,
                                settings.get(Setting.RABBITMQ_USER),
                                environment.getOrDefault("YIKE_AMQP_PASSWORD", secrets.get("amqp")),
                                false)),
                ExternalRedis.of(settings, secrets, environment));
    }

    /// The broker and Redis that the services' environment variables name.
    static ExternalEngines named(Map<String, String> environment) {
        return new ExternalEngines(brokerOf(environment), ExternalRedis.named(environment));
    }

    private static Optional<AmqpAddress> brokerOf(Map<String, String> environment) {
        return Optional.ofNullable(environment.get("YIKE_AMQP_ADDRESSES"))
                .filter(addresses -> !addresses.isBlank())
                .map(addresses -> new AmqpAddress(
                        addresses,
                        environment.getOrDefault("YIKE_AMQP_USER", "guest"),
                        environment.getOrDefault("YIKE_AMQP_PASSWORD", "guest"),
                        false));
    }

    /// Describes what [#clear] would delete.
    ///
    /// @throws IOException if a service is consuming from the broker
    List<String> contents(Collection<String> services) throws IOException {
        return visit(services, false);
    }

    /// Purges the services' queues, deletes the city's Redis keys, and returns a description of what was deleted.
    List<String> clear(Collection<String> services) throws IOException {
        return visit(services, true);
    }

    private List<String> visit(Collection<String> services, boolean delete) throws IOException {
        var found = new ArrayList<String>();
        long events = broker.isPresent() ? visitQueues(broker.get(), services, delete) : 0;
        if (events > 0) {
            found.add(events + " queued events in your broker");
        }
        long keys = redis.isPresent() ? visitKeys(redis.get(), delete) : 0;
        if (keys > 0) {
            found.add(keys + " keys of sessions and positions in your Redis");
        }
        return found;
    }

    private static long visitQueues(AmqpAddress address, Collection<String> services, boolean delete)
            throws IOException {
        long events = 0;
        try (var connection = connect(address)) {
            for (var service : services) {
                events += visitQueue(connection, "yike.events." + service, delete);
                events += visitQueue(connection, "yike.events." + service + ".dlq", delete);
            }
        }
        return events;
    }

    private static Connection connect(AmqpAddress address) throws IOException {
        var factory = new ConnectionFactory();
        factory.setUsername(address.user());
        factory.setPassword(address.password());
        factory.setConnectionTimeout(TIMEOUT_MILLIS);
        factory.setChannelRpcTimeout(TIMEOUT_MILLIS);
        factory.setAutomaticRecoveryEnabled(false);
        try {
            return factory.newConnection(Address.parseAddresses(address.addresses()), "yike-restore");
        } catch (IOException | TimeoutException e) {
            throw new IOException("connecting to the broker at " + address.addresses() + " failed: " + e, e);
        }
    }

    private static long visitQueue(Connection connection, String name, boolean delete) throws IOException {
        var channel = connection.createChannel();
        AMQP.Queue.DeclareOk queue;
        try {
            queue = channel.queueDeclarePassive(name);
        } catch (IOException e) {
            if (e.getCause() instanceof ShutdownSignalException signal
                    && signal.getReason() instanceof AMQP.Channel.Close close
                    && close.getReplyCode() == AMQP.NOT_FOUND) {
                return 0;
            }
            throw e;
        }
        if (queue.getConsumerCount() > 0) {
            throw new IOException("a running city consumes from the queue " + name + "; stop it first");
        }
        if (delete) {
            channel.queuePurge(name);
        }
        return queue.getMessageCount();
    }

    private static long visitKeys(ExternalRedis redis, boolean delete) throws IOException {
        return Long.parseLong(
                redis.call(List.of("EVAL", SCAN, "0", Boolean.toString(delete))).getFirst());
    }
}
