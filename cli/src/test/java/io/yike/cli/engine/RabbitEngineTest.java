package io.yike.cli.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.yike.cli.process.Part;
import io.yike.cli.process.Ports;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
@Tag("release")
class RabbitEngineTest extends BrokerContract {

    @TempDir
    Path folder;

    @BeforeEach
    void needsRabbitMq() {
        assumeTrue(RabbitInstallation.find().isPresent(), "SKIPPED: there is no RabbitMQ on this machine");
    }

    @Test
    void leavesNoProcessWhenItIsKilledAndStopped() throws Exception {
        var parts = parts();
        var broker = parts[1];
        try (var running = start(parts)) {
            running.kill(broker);
            running.stop();
        }

        var left = ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .commandLine()
                        .filter(line -> line.contains(folder.toString()))
                        .isPresent())
                .toList();
        assertThat(left).isEmpty();
    }

    @Override
    Part[] parts() throws Exception {
        var installation = RabbitInstallation.find().orElseThrow();
        var ports = Ports.random();
        var mapper = new ErlangPortMapper(
                installation, folder.resolve("epmd"), folder.resolve("epmd.log"), ports.take(4369));
        var broker = new RabbitEngine(
                installation,
                folder.resolve("my 项目/rabbitmq"),
                folder.resolve("rabbitmq.log"),
                ports.take(5672),
                ports.take(25672),
                mapper,
                ACCOUNTS);
        return new Part[] {mapper, broker};
    }

    @Override
    AmqpAddress amqp(Part broker) {
        return ((RabbitEngine) broker).amqp();
    }

    @Override
    AmqpAddress bridge(Part broker) {
        return ((RabbitEngine) broker).bridge();
    }

    @Override
    Map<String, Object> queueArguments() {
        return Map.of("x-queue-type", "quorum");
    }

    @Override
    RunningEngine start(Part... parts) {
        return RunningEngine.start(folder, parts);
    }
}
