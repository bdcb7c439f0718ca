package io.yike.cli.stack;

import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.engine.BrokerAccounts;
import io.yike.cli.engine.ErlangPortMapper;
import io.yike.cli.engine.MqttListener;
import io.yike.cli.engine.QpidEngine;
import io.yike.cli.engine.RabbitEngine;
import io.yike.cli.engine.RabbitInstallation;
import io.yike.cli.process.Health;
import io.yike.cli.process.Part;
import io.yike.cli.process.Ports;
import io.yike.cli.process.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The AMQP broker that a stack uses.
///
/// @param bridge the login for fleet bridges; empty for an external broker
/// @param parts the processes to start, in order; none for an external broker
/// @param why the reason for the choice, for the console
public record Broker(AmqpAddress address, Optional<AmqpAddress> bridge, List<Part> parts, String why) {

    /// Chooses the first that applies: the address in the environment; the kind in the environment; the kind that the
    /// folder used before, because it may hold queued messages; the installed RabbitMQ; the embedded Qpid.
    ///
    /// @throws StartFailed if the requested kind is not available
    public static Broker choose(
            Map<String, String> environment,
            Optional<RabbitInstallation> rabbit,
            DataFolder data,
            Secrets secrets,
            Ports ports)
            throws IOException, StartFailed {
        var configuredAddresses = environment.get("YIKE_AMQP_ADDRESSES");
        if (configuredAddresses != null && !configuredAddresses.isBlank()) {
            return external(configuredAddresses, environment);
        }
        var beganWithQpid = Files.exists(data.of("qpid"));
        var beganWithRabbit = Files.exists(data.of("rabbitmq"));
        var kind = environment.getOrDefault("YIKE_BROKER", "");
        switch (kind) {
            case "" -> {}
            case "qpid" -> {
                return qpid(data, secrets, ports, "embedded Qpid, as requested");
            }
            case "rabbitmq" -> {
                return rabbit(
                        rabbit.orElseThrow(() -> new StartFailed("there is no rabbitmq-server on this machine")),
                        data,
                        secrets,
                        ports);
            }
            default -> throw new StartFailed("YIKE_BROKER must be rabbitmq or qpid, not " + kind);
        }
        if (rabbit.isPresent() && !(beganWithQpid && !beganWithRabbit)) {
            return rabbit(rabbit.get(), data, secrets, ports);
        }
        var reason = rabbit.isPresent()
                ? "embedded Qpid: this folder used it before, and it may hold queued messages"
                : beganWithRabbit
                        ? "embedded Qpid: the RabbitMQ that this folder used is not installed, so messages queued"
                                + " there are not delivered"
                        : "embedded Qpid: no rabbitmq-server on this machine";
        return qpid(data, secrets, ports, reason);
    }

    /// Adds MQTT to a RabbitMQ that the stack runs.
    ///
    /// @throws StartFailed if the broker is Qpid
    Broker withMqtt(MqttListener listener) throws StartFailed {
        if (!(parts.getLast() instanceof RabbitEngine engine)) {
            throw new StartFailed("mqtt.url is set, but the embedded Qpid has no MQTT; install RabbitMQ and set"
                    + " rabbitmq.local to rabbitmq, or remove mqtt.url");
        }
        return new Broker(
                address,
                bridge,
                List.of(parts.getFirst(), engine.withMqtt(listener)),
                why + ", with MQTT on 127.0.0.1:" + listener.port());
    }

    /// Starts the broker's processes together with the other engines, and does not wait for them.
    public Supervisor.Startup begin(Supervisor supervisor, List<Part> otherEngines) throws StartFailed {
        if (parts.isEmpty() && address.health() instanceof Health.Down(String reason)) {
            throw new StartFailed("the AMQP broker of rabbitmq.addresses (YIKE_AMQP_ADDRESSES) " + reason);
        }
        // RabbitMQ's port mapper must be up before the server starts.
        if (parts.size() > 1 && !supervisor.start(parts.subList(0, parts.size() - 1))) {
            throw StartFailed.of(supervisor);
        }
        var together = new ArrayList<>(otherEngines);
        last().ifPresent(together::add);
        return supervisor.begin(together);
    }

    /// The process that serves AMQP; empty for an external broker.
    public Optional<Part> last() {
        return parts.isEmpty() ? Optional.empty() : Optional.of(parts.getLast());
    }

    private static Broker external(String addresses, Map<String, String> environment) {
        var address = new AmqpAddress(
                addresses,
                environment.getOrDefault("YIKE_AMQP_USER", "guest"),
                environment.getOrDefault("YIKE_AMQP_PASSWORD", "guest"),
                Boolean.parseBoolean(environment.getOrDefault("YIKE_AMQP_QUORUM", "false")));
        return new Broker(address, Optional.empty(), List.of(), "the broker at " + addresses + ", as configured");
    }

    private static Broker rabbit(RabbitInstallation installation, DataFolder data, Secrets secrets, Ports ports)
            throws IOException {
        var mapper = new ErlangPortMapper(
                installation, data.of("rabbitmq-epmd"), data.log("rabbitmq-epmd"), ports.take(4369));
        var engine = new RabbitEngine(
                installation,
                data.of("rabbitmq"),
                data.log("rabbitmq"),
                ports.take(5672),
                ports.take(25672),
                mapper,
                accounts(secrets));
        return new Broker(
                engine.amqp(),
                Optional.of(engine.bridge()),
                List.of(mapper, engine),
                "the machine's RabbitMQ (" + installation.server() + ")");
    }

    private static Broker qpid(DataFolder data, Secrets secrets, Ports ports, String reason) throws IOException {
        var engine = new QpidEngine(data.of("qpid"), data.log("qpid"), ports.take(5672), accounts(secrets));
        return new Broker(engine.amqp(), Optional.of(engine.bridge()), List.of(engine), reason);
    }

    static BrokerAccounts accounts(Secrets secrets) {
        return new BrokerAccounts(secrets.get("amqp"), secrets.get("amqp-bridge"));
    }
}
