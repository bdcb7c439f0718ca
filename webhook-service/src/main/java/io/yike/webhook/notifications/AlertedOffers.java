package io.yike.webhook.notifications;

import io.yike.kit.http.ServiceClients;
import io.yike.kit.name.BilingualName;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.webhook.notifications.domain.Message;
import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.notifications.domain.Notification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;
import tools.jackson.databind.JsonNode;

/// Reads the offer of which a store's staff are alerted, asks for the time to open the alert, and describes the goods.
@Component
class AlertedOffers {

    private static final Logger log = LoggerFactory.getLogger(AlertedOffers.class);

    /// The responses are read as trees, so that the next release's values do no harm.
    interface OffersApi {

        @GetExchange("/v1/stores/{id}/offers")
        JsonNode listOffers(@PathVariable("id") String id, @RequestParam("orderId") UUID orderId);

        @PostExchange("/v1/offers/{id}/extension")
        JsonNode extendOffer(@PathVariable("id") String id);
    }

    private final OffersApi stores;
    private final MessageTexts texts;

    AlertedOffers(ServiceClients clients, MessageTexts texts) {
        this.stores = clients.create(OffersApi.class, "store-service");
        this.texts = texts;
    }

    static boolean isAboutAnOffer(Notification notification) {
        return notification.variant() == null
                && (notification.moment() == Moment.STORE_OFFER_MADE
                        || notification.moment() == Moment.STORE_OFFER_REMINDED);
    }

    /// Returns the offer, with its later deadline if it got one. It is empty if store-service does not respond, because
    /// the alert must not wait for that.
    Optional<JsonNode> readAndExtend(Message message) {
        Optional<JsonNode> offer = Optional.empty();
        try {
            offer = stores.listOffers(
                            message.party().id(), message.notification().subject())
                    .path("items")
                    .valueStream()
                    .max(Comparator.comparing(
                            each -> Instant.parse(each.path("offeredAt").asString())));
            if (offer.isPresent() && offer.get().path("state").asString("").equals("open")) {
                return Optional.of(stores.extendOffer(offer.get().path("id").asString("")));
            }
        } catch (ServiceUnavailable | HttpClientErrorException failure) {
            log.warn("Reading or extending the offer of message {} failed: {}", message.id(), failure.toString());
        }
        return offer;
    }

    /// Lists the goods with the store's own names, and their total. It names no buyer.
    String describe(JsonNode offer, String language) {
        List<String> lines = new ArrayList<>();
        for (JsonNode line : offer.path("lines")) {
            String name = new BilingualName(
                            line.path("name").asString(line.path("sku").asString("")),
                            line.has("secondName") ? line.path("secondName").asString() : null)
                    .in(language, texts.firstLanguage());
            String amount = line.has("weightGrams")
                    ? line.path("weightGrams").asString() + " g "
                    : line.path("quantity").asString("") + " × ";
            lines.add(amount + name);
        }
        JsonNode total = offer.path("storeTotal");
        var amount = new Notification.Amount(
                total.path("amount").asLong(), total.path("currency").asString());
        lines.add(texts.line(
                language, "confirmation.total", Map.of("text", MessageTexts.money(amount, texts.localeOf(language)))));
        boolean isPickup = offer.path("fulfilment").asString("").equals("pickup");
        lines.add(texts.line(
                language,
                isPickup ? "confirmation.collection" : "confirmation.delivery",
                Map.of("text", texts.time(Instant.parse(offer.path("promiseAt").asString()), language))));
        return String.join("\n", lines);
    }
}
