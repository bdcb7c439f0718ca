package io.yike.cli.engine;

import io.yike.cli.process.Health;
import io.yike.cli.process.Launch;
import io.yike.cli.process.Part;
import io.yike.cli.process.StopPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/// A node of the machine's RabbitMQ, private to this stack: own name, ports, cookie, configuration and data.
///
/// A new node has every stable feature flag enabled, quorum queues among them.
///
/// @param distributionPort for Erlang's own protocol
/// @param mqtt empty if no sensor network uses MQTT
public record RabbitEngine(
        RabbitInstallation installation,
        Path folder,
        Path log,
        int port,
        int distributionPort,
        ErlangPortMapper portMapper,
        BrokerAccounts accounts,
        Optional<MqttListener> mqtt)
        implements Part {

    /// A node without MQTT.
    public RabbitEngine(
            RabbitInstallation installation,
            Path folder,
            Path log,
            int port,
            int distributionPort,
            ErlangPortMapper portMapper,
            BrokerAccounts accounts) {
        this(installation, folder, log, port, distributionPort, portMapper, accounts, Optional.empty());
    }

    public RabbitEngine withMqtt(MqttListener listener) {
        return new RabbitEngine(
                installation, folder, log, port, distributionPort, portMapper, accounts, Optional.of(listener));
    }

    @Override
    public String name() {
        return "rabbitmq";
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public String healthAddress() {
        return "tcp:" + port;
    }

    public AmqpAddress amqp() {
        return accounts.owner(address(), true);
    }

    /// The address and login for a fleet bridge.
    public AmqpAddress bridge() {
        return accounts.bridge(address(), true);
    }

    @Override
    public Launch prepare() throws IOException {
        Folders.createPrivate(folder);
        Folders.writePrivate(folder.resolve("definitions.json"), definitions());
        // The path is relative, because RabbitMQ 3.10 accepts only Latin-1 characters in this file.
        // Quorum queues keep each entry of their write-ahead log in memory until the log is full, by default at 512 MB.
        Folders.writePrivate(folder.resolve("rabbitmq.conf"), """
                load_definitions = definitions.json
                disk_free_limit.absolute = 50MB
                raft.wal_max_size_bytes = 16000000
                %s""".formatted(
                        mqtt.map(MqttListener::configuration).orElse("")));
        Folders.writePrivate(folder.resolve("enabled_plugins"), "[" + String.join(",", plugins()) + "].\n");
        var environment = new LinkedHashMap<String, String>();
        // Erlang stores its cookie in the home folder.
        environment.put("HOME", folder.toString());
        // The node name uses localhost, which always resolves. It must not change, because the node's data is
        // bound to it.
        environment.put("RABBITMQ_NODENAME", "yike@localhost");
        environment.put("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1");
        environment.put("RABBITMQ_NODE_PORT", Integer.toString(port));
        environment.put("RABBITMQ_DIST_PORT", Integer.toString(distributionPort));
        environment.put("ERL_EPMD_PORT", Integer.toString(portMapper.port()));
        environment.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        environment.put("RABBITMQ_MNESIA_BASE", folder.resolve("mnesia").toString());
        environment.put("RABBITMQ_LOG_BASE", folder.resolve("log").toString());
        environment.put("RABBITMQ_LOGS", "-");
        environment.put("RABBITMQ_PID_FILE", folder.resolve("pid").toString());
        environment.put(
                "RABBITMQ_ENABLED_PLUGINS_FILE",
                folder.resolve("enabled_plugins").toString());
        environment.put("RABBITMQ_CONFIG_FILE", folder.resolve("rabbitmq.conf").toString());
        environment.put(
                "RABBITMQ_ADVANCED_CONFIG_FILE",
                folder.resolve("advanced.config").toString());
        environment.put("RABBITMQ_CONF_ENV_FILE", writeScriptSettings().toString());
        // With this, the start script replaces itself with the server instead of staying as its parent.
        environment.put("RUNNING_UNDER_SYSTEMD", "true");
        // Erlang allocates its process table at the start, by default for a million. A connection needs about ten.
        environment.put("RABBITMQ_MAX_NUMBER_OF_PROCESSES", "131072");
        // Idle Erlang schedulers must not busy-wait, so that the other parts get the CPU.
        environment.put(
                "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
                "+sbwt none +sbwtdcpu none +sbwtdio none -kernel inet_dist_use_interface {127,0,0,1}");
        return new Launch(List.of(installation.server().toString()), environment, folder, log);
    }

    private List<String> plugins() {
        return mqtt.isPresent() ? MqttListener.PLUGINS : List.of();
    }

    /// Writes the file that RabbitMQ's start script reads. It names a home folder with only the needed libraries.
    private Path writeScriptSettings() throws IOException {
        var home = folder.resolve("home");
        var settings = folder.resolve("rabbitmq-env.conf");
        Folders.writePrivate(
                settings,
                RabbitLibraries.linkNeeded(installation.plugins(), home.resolve("plugins"), plugins())
                        ? "RABBITMQ_HOME='%s'%n".formatted(home.toString().replace("'", "'\\''"))
                        : "");
        return settings;
    }

    /// The accounts and permissions that RabbitMQ loads at each start, before it accepts connections. With definitions,
    /// it creates no default account.
    private String definitions() {
        var host = Map.of("name", "/");
        var owner = Map.of("name", BrokerAccounts.OWNER, "password", accounts.password(), "tags", "administrator");
        var bridge = Map.of("name", BrokerAccounts.BRIDGE, "password", accounts.bridgePassword(), "tags", "");
        var telemetryOnly = "^" + BrokerAccounts.TELEMETRY.replace(".", "\\.") + "$";
        return JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "vhosts",
                        List.of(host),
                        "users",
                        List.of(owner, bridge),
                        "permissions",
                        List.of(
                                permission(BrokerAccounts.OWNER, ".*", ".*", ".*"),
                                permission(BrokerAccounts.BRIDGE, "", telemetryOnly, ""))));
    }

    private static Map<String, String> permission(String user, String configure, String write, String read) {
        return Map.of("user", user, "vhost", "/", "configure", configure, "write", write, "read", read);
    }

    @Override
    public Health health() {
        return amqp().health();
    }

    @Override
    public StopPolicy stopPolicy() {
        return new StopPolicy("TERM", Duration.ofSeconds(40));
    }

    /// Leaves out the password.
    @Override
    public String toString() {
        return "RabbitEngine[" + address() + "]";
    }
}
