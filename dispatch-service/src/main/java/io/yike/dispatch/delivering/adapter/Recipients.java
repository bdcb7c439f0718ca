package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.order.client.RecipientsApi;
import io.yike.contracts.order.model.OrderRecipientJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.http.ServiceUnavailable;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Who receives an order. Asked of order-service each time, never kept here.
/// Without an answer the courier has the point only.
@Component
class Recipients {

    private static final Logger log = LoggerFactory.getLogger(Recipients.class);

    private final RecipientsApi orders;

    Recipients(ServiceClients clients) {
        this.orders = clients.create(RecipientsApi.class, "order-service");
    }

    /// Empty while order-service cannot be asked.
    Optional<Recipient> find(UUID orderId) {
        try {
            OrderRecipientJson answer = orders.getRecipient(orderId).getBody();
            return answer == null ? Optional.empty() : recipient(answer);
        } catch (HttpClientErrorException | ServiceUnavailable away) {
            log.warn("Fetching the recipient of order {} from order-service failed: {}", orderId, away.toString());
            return Optional.empty();
        }
    }

    private static Optional<Recipient> recipient(OrderRecipientJson answer) {
        String name = answer.getName();
        String phone = answer.getPhone();
        String address = answer.getAddress();
        return name == null || phone == null || address == null
                ? Optional.empty()
                : Optional.of(new Recipient(name, phone, address, answer.getNote()));
    }

    /// A person and a door.
    record Recipient(
            String name,
            String phone,
            String address,
            @Nullable String note) {

        /// Neither name nor number nor address may reach a log.
        @Override
        public String toString() {
            return "Recipient[]";
        }
    }
}
