package io.yike.kit.event;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import io.yike.kit.testing.Engines;
import io.yike.proxy.TcpProxy;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class BrokerLoginTest {

    private final Engines.Amqp broker = Engines.amqp();

    @Test
    void onlyAWrongPasswordEndsTheStart() {
        assertThatCode(() -> logIn(broker.port(), broker.password())).doesNotThrowAnyException();
        assertThatThrownBy(() -> logIn(broker.port(), "mistyped"))
                .hasMessageContaining("YIKE_AMQP_PASSWORD")
                .hasMessageNotContaining("mistyped");
    }

    @Test
    void aServiceStartsWhileTheBrokerIsUnreachable() throws Exception {
        try (var network = new TcpProxy(broker.host(), broker.port())) {
            network.cut();

            assertThatCode(() -> logIn(network.port(), broker.password())).doesNotThrowAnyException();
        }
    }

    private void logIn(int port, String password) {
        var factory = new ConnectionFactory();
        factory.setUsername(broker.user());
        factory.setPassword(password);
        factory.setHandshakeTimeout(120_000);
        BrokerLogin.check(factory, List.of(new Address(broker.host(), port)));
    }
}
