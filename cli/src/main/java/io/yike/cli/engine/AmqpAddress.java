package io.yike.cli.engine;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import io.yike.cli.process.Health;
import io.yike.cli.process.HealthProbe;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeoutException;

/// The address and login of an AMQP 0-9-1 broker.
///
/// @param addresses `host:port`, several separated by commas
/// @param quorumQueues whether the broker supports quorum queues
public record AmqpAddress(String addresses, String user, String password, boolean quorumQueues) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// Checks the broker by logging in, if one of its ports accepts connections.
    public Health health() {
        var found = Address.parseAddresses(addresses);
        if (Arrays.stream(found).noneMatch(AmqpAddress::isListening)) {
            return Health.down("does not answer at " + addresses);
        }
        var factory = new ConnectionFactory();
        factory.setUsername(user);
        factory.setPassword(password);
        factory.setConnectionTimeout((int) TIMEOUT.toMillis());
        factory.setHandshakeTimeout((int) TIMEOUT.toMillis());
        factory.setAutomaticRecoveryEnabled(false);
        try (var connection = factory.newConnection(found, "yike-health")) {
            return connection.isOpen() ? Health.UP : Health.down("closes the connection");
        } catch (PossibleAuthenticationFailureException e) {
            return Health.down("refuses the user " + user);
        } catch (IOException | TimeoutException e) {
            return Health.down(
                    "does not answer at " + addresses + " (" + e.getClass().getSimpleName() + ")");
        }
    }

    /// Whether the broker's port accepts a TCP connection. This cheap check comes first, because a starting broker
    /// is polled often and a failed AMQP connection is expensive.
    private static boolean isListening(Address address) {
        var port = address.getPort() == ConnectionFactory.USE_DEFAULT_PORT
                ? ConnectionFactory.DEFAULT_AMQP_PORT
                : address.getPort();
        return HealthProbe.accepts(address.getHost(), port, TIMEOUT);
    }

    /// Leaves out the password.
    @Override
    public String toString() {
        return "AmqpAddress[" + addresses + "]";
    }
}
