package io.yike.drills.drill;

import io.yike.cli.engine.BrokerAccounts;
import io.yike.cli.engine.ErlangPortMapper;
import io.yike.cli.engine.Folders;
import io.yike.cli.engine.RabbitEngine;
import io.yike.cli.engine.RabbitInstallation;
import io.yike.cli.process.Launch;
import io.yike.cli.process.StopPolicy;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/// Three nodes of the machine's RabbitMQ, private to a drill.
final class RabbitCluster {

    private static final List<String> NAMES = List.of("rabbitmq-1", "rabbitmq-2", "rabbitmq-3");
    private static final String HOST = "@localhost";

    private final DrillRun run;
    private final Map<String, RabbitEngine> nodes = new LinkedHashMap<>();

    /// @param leader the node that leads it, such as `rabbitmq-1`
    /// @param members how many nodes have a copy
    record Queue(String name, String leader, int members) {}

    RabbitCluster(DrillRun run) {
        this.run = run;
    }

    void start() throws IOException, StartFailed {
        var installation = RabbitInstallation.find().orElseThrow();
        var data = run.data();
        var secrets = data.secrets();
        var accounts = new BrokerAccounts(secrets.get("amqp"), secrets.get("amqp-bridge"));
        String cookie = secrets.get("erlang-cookie");
        var mapper =
                new ErlangPortMapper(installation, data.of("rabbitmq-epmd"), data.log("rabbitmq-epmd"), run.freePort());
        run.processes().start(List.of(mapper));
        var parts = new ArrayList<CustomEngine>();
        for (String name : NAMES) {
            var node = new RabbitEngine(
                    installation, data.of(name), data.log(name), run.freePort(), run.freePort(), mapper, accounts);
            nodes.put(name, node);
            parts.add(new CustomEngine(name, node, usual -> join(name, node.folder(), cookie, usual)));
        }
        run.processes().start(parts);
    }

    private static Launch join(String name, Path folder, String cookie, Launch usual) throws IOException {
        Folders.writePrivate(folder.resolve(".erlang.cookie"), cookie);
        var settings = new StringBuilder("cluster_formation.peer_discovery_backend = classic_config\n");
        for (int number = 1; number <= NAMES.size(); number++) {
            settings.append(
                    "cluster_formation.classic_config.nodes.%d = %s\n".formatted(number, NAMES.get(number - 1) + HOST));
        }
        CustomEngine.append(folder.resolve("rabbitmq.conf"), settings.toString());
        var environment = new HashMap<>(usual.environment());
        environment.put("RABBITMQ_NODENAME", name + HOST);
        return new Launch(usual.command(), environment, usual.directory(), usual.log());
    }

    /// The variables that give the services all three nodes.
    Map<String, String> variables() {
        var login = node(NAMES.getFirst()).amqp();
        return Map.of(
                "YIKE_AMQP_ADDRESSES",
                nodes.values().stream().map(RabbitEngine::address).collect(Collectors.joining(",")),
                "YIKE_AMQP_USER",
                login.user(),
                "YIKE_AMQP_PASSWORD",
                login.password(),
                "YIKE_AMQP_QUORUM",
                "true");
    }

    /// The durable queues, as `rabbitmqctl` lists them. A classic queue has no members.
    List<Queue> queues() throws IOException, InterruptedException {
        var first = nodes.entrySet().iterator().next();
        var node = first.getValue();
        String output = run.processes()
                .exec(
                        List.of(
                                node.installation()
                                        .server()
                                        .resolveSibling("rabbitmqctl")
                                        .toString(),
                                "--node",
                                first.getKey() + HOST,
                                "--quiet",
                                "--formatter",
                                "json",
                                "list_queues",
                                "name",
                                "durable",
                                "leader",
                                "members"),
                        Map.of(
                                "HOME", node.folder().toString(),
                                "LC_ALL", "C.UTF-8",
                                "RABBITMQ_CONF_ENV_FILE", "/dev/null",
                                "ERL_EPMD_PORT",
                                        Integer.toString(node.portMapper().port()),
                                "ERL_EPMD_ADDRESS", "127.0.0.1",
                                "RABBITMQ_CTL_ERL_ARGS", "-kernel inet_dist_use_interface {127,0,0,1}"),
                        Duration.ofMinutes(2));
        // Skips any warnings that Erlang prints before the JSON.
        return JsonMapper.shared()
                .readTree(output.substring(Math.max(0, output.indexOf('['))))
                .valueStream()
                .filter(queue -> queue.path("durable").asBoolean(false))
                .map(queue -> new Queue(
                        queue.path("name").asString(""),
                        queue.path("leader").asString("").replace(HOST, ""),
                        queue.path("members").size()))
                .toList();
    }

    /// Kills a node, which stays down.
    void kill(String name) {
        run.processes().retire(name, StopPolicy.KILL);
        nodes.remove(name);
    }

    private RabbitEngine node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }
}
