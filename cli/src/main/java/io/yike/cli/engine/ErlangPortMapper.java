package io.yike.cli.engine;

import io.yike.cli.process.Health;
import io.yike.cli.process.HealthProbe;
import io.yike.cli.process.Launch;
import io.yike.cli.process.Part;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A private Erlang `epmd` for RabbitMQ. Otherwise RabbitMQ would start one as a daemon that outlives it.
public record ErlangPortMapper(RabbitInstallation installation, Path folder, Path log, int port) implements Part {

    @Override
    public String name() {
        return "rabbitmq-epmd";
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public String healthAddress() {
        return "tcp:" + port;
    }

    @Override
    public Launch prepare() {
        var command =
                List.of(installation.portMapper().toString(), "-port", Integer.toString(port), "-address", "127.0.0.1");
        return new Launch(command, Map.of(), folder, log);
    }

    @Override
    public Health health() {
        return new HealthProbe().check(healthAddress());
    }
}
