package io.yike.drills.drill;

import io.yike.cli.engine.Folders;
import io.yike.cli.engine.PostgresEngine;
import io.yike.cli.engine.RedisConnection;
import io.yike.cli.engine.RedisEngine;
import io.yike.cli.process.Launch;
import io.yike.cli.process.StopPolicy;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.stack.StackOverrides;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A Redis primary, two replicas and three Sentinels, which the services use instead of the stack's Redis.
final class RedisSentinels implements StackOverrides {

    private static final String GROUP = "yike";

    private final DrillRun run;
    private final List<CustomEngine> servers = new ArrayList<>();
    private final List<CustomEngine> sentinels = new ArrayList<>();
    private String password = "";

    RedisSentinels(DrillRun run) {
        this.run = run;
    }

    @Override
    public void beforeEngines(PostgresEngine postgres, RedisEngine redis) throws IOException, StartFailed {
        password = redis.password();
        String login = "masterauth " + password + "\n";
        int primary = run.freePort();
        servers.add(server("redis-1", redis, primary, login));
        run.processes().start(servers);
        for (int number = 2; number <= 3; number++) {
            servers.add(server("redis-" + number, redis, run.freePort(), login + "replicaof 127.0.0.1 " + primary));
        }
        run.processes().start(servers.subList(1, servers.size()));
        for (int number = 1; number <= 3; number++) {
            sentinels.add(sentinel("sentinel-" + number, redis, primary));
        }
        run.processes().start(sentinels);
    }

    private CustomEngine server(String name, RedisEngine template, int port, String settings) {
        var engine = engine(name, template, port);
        return new CustomEngine(name, engine, usual -> {
            CustomEngine.append(engine.folder().resolve("redis.conf"), settings);
            return usual;
        });
    }

    private CustomEngine sentinel(String name, RedisEngine template, int primary) throws IOException {
        var engine = engine(name, template, run.freePort());
        Path file = engine.folder().resolve("sentinel.conf");
        return new CustomEngine(name, engine, usual -> {
            Folders.writePrivate(file, """
                    bind 127.0.0.1
                    port %1$d
                    requirepass %2$s
                    sentinel monitor %3$s 127.0.0.1 %4$d 2
                    sentinel auth-pass %3$s %2$s
                    sentinel down-after-milliseconds %3$s 5000
                    sentinel failover-timeout %3$s 10000
                    """.formatted(engine.port(), password, GROUP, primary));
            var command = List.of(usual.command().getFirst(), file.toString(), "--sentinel");
            return new Launch(command, usual.environment(), usual.directory(), usual.log());
        });
    }

    private RedisEngine engine(String name, RedisEngine template, int port) {
        return new RedisEngine(
                template.binaries(), run.data().of(name), run.data().log(name), port, password);
    }

    @Override
    public void editVariables(String instance, Map<String, String> variables) {
        variables.put("SPRING_DATA_REDIS_SENTINEL_MASTER", GROUP);
        variables.put(
                "SPRING_DATA_REDIS_SENTINEL_NODES",
                sentinels.stream().map(CustomEngine::address).collect(Collectors.joining(",")));
        variables.put("SPRING_DATA_REDIS_SENTINEL_PASSWORD", password);
    }

    /// Whether each Sentinel sees the other two and both replicas.
    boolean canFailOver() throws IOException {
        for (var sentinel : sentinels) {
            if (Collections.frequency(call(sentinel.address(), "SENTINEL", "sentinels", GROUP), "sentinel") < 2
                    || Collections.frequency(call(sentinel.address(), "SENTINEL", "replicas", GROUP), "ok") < 2) {
                return false;
            }
        }
        return true;
    }

    /// The primary's `host:port`, according to the first Sentinel.
    String primary() throws IOException {
        return String.join(":", call(sentinels.getFirst().address(), "SENTINEL", "get-master-addr-by-name", GROUP));
    }

    /// Kills the server at that address, which stays down.
    void kill(String address) {
        var server = servers.stream()
                .filter(each -> each.address().equals(address))
                .findFirst()
                .orElseThrow();
        run.processes().retire(server.name(), StopPolicy.KILL);
    }

    List<String> call(String address, String... command) throws IOException {
        try (var connection = RedisConnection.open(address, false, Duration.ofSeconds(30))) {
            connection.logIn("", password);
            return connection.call(command);
        }
    }
}
