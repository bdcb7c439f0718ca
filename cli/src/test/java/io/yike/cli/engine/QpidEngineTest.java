package io.yike.cli.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.process.Health;
import io.yike.cli.process.Part;
import io.yike.cli.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
@Tag("release")
class QpidEngineTest extends BrokerContract {

    @TempDir
    Path folder;

    @Test
    void refusesAnotherPassword() throws Exception {
        var engine = engine();
        try (var running = start(engine)) {
            var stranger = new AmqpAddress(engine.address(), "yike", "guess", false);

            assertThat(stranger.health()).isEqualTo(Health.down("refuses the user yike"));
            assertThat(running.events()).containsExactly("qpid healthy");
        }
    }

    private QpidEngine engine() throws IOException {
        return new QpidEngine(folder.resolve("qpid"), folder.resolve("qpid.log"), new Ports().take(0), ACCOUNTS);
    }

    @Override
    Part[] parts() throws IOException {
        return new Part[] {engine()};
    }

    @Override
    AmqpAddress amqp(Part broker) {
        return ((QpidEngine) broker).amqp();
    }

    @Override
    AmqpAddress bridge(Part broker) {
        return ((QpidEngine) broker).bridge();
    }

    /// Qpid ignores RabbitMQ's own arguments.
    @Override
    Map<String, Object> queueArguments() {
        return Map.of("x-queue-type", "classic", "x-dead-letter-exchange", "yike.dead");
    }

    /// Qpid does not check permissions for a bind over AMQP 0-9-1. This test fails if that changes.
    @Override
    Set<String> unguarded() {
        return Set.of(BridgeRights.BINDS);
    }

    @Override
    RunningEngine start(Part... parts) {
        return RunningEngine.start(folder, parts);
    }
}
