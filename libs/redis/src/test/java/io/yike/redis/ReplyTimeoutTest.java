package io.yike.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReplyTimeoutTest {

    private final EmbeddedChannel connection = new EmbeddedChannel(new ReplyTimeout());

    @Test
    void closesAConnectionWithoutRepliesAlthoughCommandsKeepComing() {
        connection.freezeTime();
        connection.writeOutbound("PING");
        pass(ReplyTimeout.SECONDS - 1);
        connection.writeOutbound("PING");
        assertThat(connection.isOpen()).isTrue();

        pass(1);

        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void keepsAnIdleConnection() {
        connection.freezeTime();
        connection.writeOutbound("PING");
        connection.writeInbound("PONG");

        pass(3600);

        assertThat(connection.isOpen()).isTrue();
    }

    private void pass(long seconds) {
        connection.advanceTimeBy(seconds, TimeUnit.SECONDS);
        connection.runPendingTasks();
    }
}
