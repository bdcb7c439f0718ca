package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.order.client.RecipientsApi;
import io.yike.contracts.order.model.OrderRecipientJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Fetches an order's recipient from order-service on each request; the details are never stored here. If the call
/// fails, the courier gets only the coordinates.
@Component
class Recipients {

    private static final Logger log = LoggerFactory.getLogger(Recipients.class);

    private final RecipientsApi orders;

    Recipients(ServiceClients clients) {
        this.orders = clients.create(RecipientsApi.class, "order-service");
    }

    /// Fetches the order's recipient; empty if order-service is unavailable or has no details.
    Optional<Recipient> find(UUID orderId) {
        try {
            OrderRecipientJson response = orders.getRecipient(orderId).getBody();
            return response == null ? Optional.empty() : recipient(response);
        } catch (HttpClientErrorException | ServiceUnavailable unavailable) {
            log.warn(
                    "Fetching the recipient of order {} from order-service failed: {}",
                    orderId,
                    unavailable.toString());
            return Optional.empty();
        }
    }

    private static Optional<Recipient> recipient(OrderRecipientJson response) {
        String name = response.getName();
        String phone = response.getPhone();
        String address = response.getAddress();
        return name == null || phone == null || address == null
                ? Optional.empty()
                : Optional.of(new Recipient(name, phone, address, response.getNote()));
    }

    /// The name, phone number and address of an order's recipient.
    record Recipient(
            String name,
            String phone,
            String address,
            @Nullable String note) {

        /// Omits the name, phone number and address, which must never be logged.
        @Override
        public String toString() {
            return "Recipient[]";
        }
    }
}
