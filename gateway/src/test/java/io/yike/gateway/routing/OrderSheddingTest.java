package io.yike.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.yike.gateway.GatewayProperties;
import io.yike.gateway.problem.ProblemWriter;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

class OrderSheddingTest {

    private final OrderShedding shedding =
            new OrderShedding(new ProblemWriter(JsonMapper.shared()), limitOfOne(), new SimpleMeterRegistry());
    private final AtomicInteger forwarded = new AtomicInteger();

    @Test
    void refusesAnOrderWhoseRoomWasTakenAfterTheFirstCheck() throws InterruptedException {
        Disposable unanswered = forward(newOrder());
        // The limit applies once an order has waited 250 ms.
        Thread.sleep(260);

        MockServerWebExchange late = newOrder();
        forward(late);

        assertThat(late.getResponse().getStatusCode()).isEqualTo(HttpStatus.SERVICE_UNAVAILABLE);
        assertThat(forwarded).hasValue(1);

        unanswered.dispose();
        forward(newOrder());

        assertThat(forwarded).hasValue(2);
    }

    private Disposable forward(MockServerWebExchange order) {
        return shedding.counting()
                .filter(order, _ -> Mono.<Void>never().doOnSubscribe(_ -> forwarded.incrementAndGet()))
                .subscribe();
    }

    private static MockServerWebExchange newOrder() {
        return MockServerWebExchange.from(MockServerHttpRequest.post("/v1/orders"));
    }

    private static GatewayProperties limitOfOne() {
        var source = new MapConfigurationPropertySource(Map.of("yike.gateway.limits.orders-in-flight", 1));
        return new Binder(source).bind("yike.gateway", GatewayProperties.class).get();
    }
}
