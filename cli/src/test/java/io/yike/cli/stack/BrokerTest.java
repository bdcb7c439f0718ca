package io.yike.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.cli.engine.MqttListener;
import io.yike.cli.engine.RabbitEngine;
import io.yike.cli.engine.RabbitInstallation;
import io.yike.cli.process.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerTest {

    private static final MqttListener MQTT = new MqttListener(1883, URI.create("http://127.0.0.1:8086"));

    @TempDir
    Path folder;

    @Test
    void addsMqttToItsOwnRabbitMq() throws Exception {
        Broker broker = choose("rabbitmq").withMqtt(MQTT);

        assertThat(broker.parts()).hasSize(2);
        assertThat(broker.parts().getLast())
                .isInstanceOfSatisfying(
                        RabbitEngine.class, engine -> assertThat(engine.mqtt()).contains(MQTT));
    }

    @Test
    void refusesMqttOnQpid() {
        assertThatThrownBy(() -> choose("qpid").withMqtt(MQTT))
                .isInstanceOf(StartFailed.class)
                .hasMessageContaining("mqtt.url");
    }

    private Broker choose(String kind) throws IOException, StartFailed {
        var data = new DataFolder(folder);
        var installation = new RabbitInstallation(Path.of("rabbitmq-server"), Path.of("epmd"));
        return Broker.choose(
                Map.of("YIKE_BROKER", kind), Optional.of(installation), data, data.secrets(), Ports.random());
    }
}
