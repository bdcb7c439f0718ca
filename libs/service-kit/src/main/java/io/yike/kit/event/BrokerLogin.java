package io.yike.kit.event;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends a service's start if the broker refuses its password. An unavailable broker does not, because events wait in
/// the outbox.
final class BrokerLogin {

    private static final Logger log = LoggerFactory.getLogger(BrokerLogin.class);
    private static final int CLOSE_TIMEOUT_MILLIS = 1_000;

    private BrokerLogin() {}

    /// Logs in on a connection of its own. The shared one would declare all queues first, and so delay the start.
    static void check(ConnectionFactory broker, List<Address> addresses) {
        try {
            broker.newConnection(addresses, "login-check").abort(CLOSE_TIMEOUT_MILLIS);
        } catch (IOException | TimeoutException | ShutdownSignalException failure) {
            if (isRefusal(failure)) {
                throw new IllegalStateException(
                        "The broker at %s refused the login of '%s'. Check YIKE_AMQP_USER and YIKE_AMQP_PASSWORD"
                                .formatted(addresses, broker.getUsername()),
                        failure);
            }
            log.warn("Waiting for the broker at {} in the background: {}", addresses, failure.toString());
        }
    }

    /// The client also reports a connection that breaks during the login as a possible refusal. Qpid's real refusal
    /// differs from that by its reply code.
    private static boolean isRefusal(Exception failure) {
        return failure instanceof AuthenticationFailureException
                || (failure instanceof PossibleAuthenticationFailureException
                        && failure.getCause() instanceof ShutdownSignalException signal
                        && signal.getReason() instanceof AMQP.Connection.Close close
                        && close.getReplyCode() == AMQP.NOT_ALLOWED);
    }
}
