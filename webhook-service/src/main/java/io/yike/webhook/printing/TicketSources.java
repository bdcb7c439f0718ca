package io.yike.webhook.printing;

import io.yike.kit.http.ServiceClients;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Reads what a ticket shows from the services that own it. Events have neither codes nor recipients.
@Component
class TicketSources {

    /// The rest of a bag's ticket. A part that does not apply is empty or a missing node.
    record BagDetails(String code, JsonNode delivery, JsonNode recipient, JsonNode invoice) {}

    /// The responses are read as trees, so that the next release's values do no harm.
    interface SourceApi {

        @GetExchange("/v1/stores/{id}")
        JsonNode getStore(@PathVariable("id") UUID id);

        @GetExchange("/v1/stores/{id}/offers")
        JsonNode listOffers(@PathVariable("id") UUID id, @RequestParam("orderId") UUID orderId);

        @GetExchange("/v1/orders/{id}")
        JsonNode getOrder(@PathVariable("id") UUID id);

        @GetExchange("/v1/orders/{id}/recipient")
        JsonNode getRecipient(@PathVariable("id") UUID id);

        @GetExchange("/v1/orders/{id}/invoice")
        @Nullable JsonNode getInvoiceRequest(@PathVariable("id") UUID id);

        @GetExchange("/v1/deliveries/{id}")
        JsonNode getDelivery(@PathVariable("id") String id);

        @GetExchange("/v1/deliveries/{id}/bag-code")
        JsonNode getBagCode(@PathVariable("id") String id);
    }

    private final SourceApi stores;
    private final SourceApi orders;
    private final SourceApi deliveries;

    TicketSources(ServiceClients clients) {
        this.stores = clients.create(SourceApi.class, "store-service");
        this.orders = clients.create(SourceApi.class, "order-service");
        this.deliveries = clients.create(SourceApi.class, "dispatch-service");
    }

    /// Returns a missing node for an unknown store.
    JsonNode store(UUID storeId) {
        return orMissing(() -> stores.getStore(storeId));
    }

    StoreOrder order(UUID storeId, UUID orderId) {
        JsonNode offer = orMissing(() -> stores.listOffers(storeId, orderId))
                .path("items")
                .valueStream()
                .max(Comparator.comparing(
                        each -> Instant.parse(each.path("offeredAt").asString())))
                .orElseGet(MissingNode::getInstance);
        return new StoreOrder(offer.isMissingNode() ? offer : orMissing(() -> orders.getOrder(orderId)), offer);
    }

    /// Returns empty while a delivery has no bag code yet.
    Optional<BagDetails> findDetails(UUID orderId, StoreOrder read) {
        String deliveryId = read.order().at("/delivery/deliveryId").asString("");
        boolean needsCode = !read.isPickup() && read.isBagInStore();
        if (needsCode && deliveryId.isEmpty()) {
            return Optional.empty();
        }
        // A store knows the recipient, and what the courier collects, only for its counter orders.
        boolean isOwnCustomer = needsCode && read.isFromCounter();
        return Optional.of(new BagDetails(
                needsCode ? deliveries.getBagCode(deliveryId).path("code").asString() : "",
                isOwnCustomer ? deliveries.getDelivery(deliveryId) : MissingNode.getInstance(),
                isOwnCustomer ? orMissing(() -> orders.getRecipient(orderId)) : MissingNode.getInstance(),
                Objects.requireNonNullElseGet(orders.getInvoiceRequest(orderId), MissingNode::getInstance)));
    }

    private static JsonNode orMissing(Supplier<JsonNode> read) {
        try {
            return read.get();
        } catch (HttpClientErrorException.NotFound absent) {
            return MissingNode.getInstance();
        }
    }
}
