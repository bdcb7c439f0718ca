package io.yike.order.courier;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.kit.http.ServiceClients;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Order;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;

/// Requests the code that the recipient gives the courier from dispatch-service.
@Component
public class RecipientCodes {

    private static final String OF_TEST_ORDERS = "000000";

    private final Deliveries deliveries;

    RecipientCodes(ServiceClients clients) {
        this.deliveries = clients.create(Deliveries.class, "dispatch-service");
    }

    interface Deliveries {
        @GetExchange("/v1/deliveries/{deliveryId}/recipient-code")
        @Nullable RecipientCode getRecipientCode(@PathVariable("deliveryId") UUID deliveryId);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record RecipientCode(String code) {
        @Override
        public String toString() {
            return "RecipientCode[…]";
        }
    }

    /// Returns the code, or empty unless the order has a delivery that can still be handed over.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if dispatch-service does not respond
    public Optional<String> find(Order order) {
        if (!(order.delivery() instanceof Delivery.Begun delivery)
                || order.state().status().isFinal()) {
            return Optional.empty();
        }
        return switch (delivery.phase()) {
            case PENDING, ASSIGNED, AT_PICKUP, PICKED_UP, AT_DROPOFF, RETURNING ->
                order.isTest() ? Optional.of(OF_TEST_ORDERS) : request(delivery.id());
            case DELIVERED, RETURNED, CANCELLED -> Optional.empty();
        };
    }

    /// During an upgrade, an instance of the previous release responds with 403.
    private Optional<String> request(UUID deliveryId) {
        try {
            return Optional.ofNullable(deliveries.getRecipientCode(deliveryId)).map(RecipientCode::code);
        } catch (HttpClientErrorException.NotFound | HttpClientErrorException.Forbidden _) {
            return Optional.empty();
        }
    }
}
