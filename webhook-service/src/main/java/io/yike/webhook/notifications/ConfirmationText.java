package io.yike.webhook.notifications;

import io.yike.kit.name.BilingualName;
import io.yike.webhook.notifications.Confirmations.Confirmed;
import io.yike.webhook.notifications.Confirmations.ConfirmedBooking;
import io.yike.webhook.notifications.Confirmations.ConfirmedOrder;
import io.yike.webhook.notifications.Confirmations.ConfirmedPickup;
import io.yike.webhook.notifications.domain.Notification.Amount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Writes the subject and the details of one confirmation in one language. It names no code and not the buyer's
/// address.
final class ConfirmationText {

    private final MessageTexts texts;
    private final String language;
    private final String firstLanguage;
    private final List<String> lines = new ArrayList<>();
    private final String subject;

    /// @param operator the operator's name, as the provider of a pickup
    ConfirmationText(MessageTexts texts, String language, Confirmed confirmed, String operator) {
        this.texts = texts;
        this.language = language;
        this.firstLanguage = texts.firstLanguage();
        this.subject = switch (confirmed) {
            case ConfirmedOrder(JsonNode order, JsonNode seller) -> addOrder(order, seller);
            case ConfirmedBooking booking -> addBooking(booking);
            case ConfirmedPickup(JsonNode pickup) -> addPickup(pickup, operator);
        };
    }

    String subject() {
        return subject;
    }

    String details() {
        return String.join("\n", lines);
    }

    private String addOrder(JsonNode order, JsonNode seller) {
        String store = inLanguage(order, "storeName", "storeSecondName");
        add(
                "seller",
                joined(seller.path("legalName").asString(""), store, inLanguage(seller, "address", "secondAddress")));
        add("registration", seller.path("registrationNumber").asString(""));
        add(
                order.path("fulfilment").asString("").equals("pickup") ? "collection" : "delivery",
                order.has("window") ? span(order.path("window")) : time(order.path("promiseAt")));
        lines.add("");
        long listed = 0;
        boolean isWeighed = false;
        for (JsonNode line : order.path("lines")) {
            // Line totals include a discount, which gets a line of its own, as on the receipt.
            for (JsonNode part : List.of(line.has("filled") ? line.path("filled") : line, line.path("substitute"))) {
                int quantity = part.path("quantity").asInt(0);
                if (quantity > 0) {
                    long amount = part.has("total") && !order.has("discount")
                            ? minorUnits(part.path("total"))
                            : minorUnits(part.path("unitPrice")) * quantity;
                    boolean isSubstitute = part.path("outcome").asString("").equals("substituted");
                    lines.add(goods(part, isSubstitute ? part : line) + ": " + money(amount, order.path("total")));
                    listed += amount;
                    isWeighed |= part.has("weightGrams");
                }
            }
        }
        addUnlessZero("discount", minorUnits(order.path("goodsTotal")) - listed, order.path("total"));
        addUnlessZero("delivery_fee", minorUnits(order.path("deliveryFee")), order.path("total"));
        addTotal(order.path("total"));
        if (isWeighed) {
            lines.add(texts.line(language, "confirmation.weighed", Map.of()));
        }
        addReference(order.path("orderId"));
        return texts.line(
                language,
                "confirmation.order",
                Map.of("number", order.path("number").asString(""), "place", store));
    }

    private String addBooking(ConfirmedBooking confirmed) {
        JsonNode booking = confirmed.booking();
        String facility = inLanguage(confirmed.facility(), "name", "secondName");
        add("provider", joined(facility, inLanguage(confirmed.facility(), "address", "secondAddress")));
        add("time", span(booking));
        lines.add("");
        for (int index = 0; index < confirmed.resources().size(); index++) {
            lines.add(goods(
                    booking.path("lines").path(index), confirmed.resources().get(index)));
        }
        JsonNode charges = booking.path("charges");
        if (!charges.isMissingNode()) {
            addTotal(charges.path("fee"));
            addUnlessZero("deposit", minorUnits(charges.path("deposit")), charges.path("deposit"));
        }
        addReference(booking.path("bookingId"));
        return texts.line(
                language, "confirmation.booking", Map.of("place", facility, "time", time(booking.path("start"))));
    }

    private String addPickup(JsonNode pickup, String operator) {
        JsonNode price = pickup.path("price");
        add("provider", operator);
        add("time", span(pickup.path("window")));
        lines.add("");
        long listed = 0;
        for (JsonNode line : pickup.path("lines")) {
            long amount = minorUnits(line.path("price"));
            lines.add(goods(line, line) + ": " + money(amount, price));
            listed += amount;
        }
        addUnlessZero("carrying_fee", minorUnits(price) - listed, price);
        addTotal(price);
        addUnlessZero("credit", minorUnits(pickup.path("credit")), price);
        addReference(pickup.path("pickupId"));
        return texts.line(language, "confirmation.pickup", Map.of("time", time(pickup.at("/window/start"))));
    }

    /// Returns a quantity or weight with the item's name, or with its SKU if a platform gave it no name.
    private String goods(JsonNode line, JsonNode item) {
        String name = item.has("name")
                ? inLanguage(item, "name", "secondName")
                : item.path("sku").asString("");
        String quantity = line.has("weightGrams")
                ? line.path("weightGrams").asString() + " g"
                : line.path("quantity").asString("") + " ×";
        return quantity + " " + name;
    }

    private void addTotal(JsonNode total) {
        add("total", money(minorUnits(total), total));
    }

    private void addReference(JsonNode id) {
        lines.add("");
        add("reference", id.asString(""));
    }

    private void addUnlessZero(String key, long amount, JsonNode inCurrencyOf) {
        if (amount != 0) {
            add(key, money(amount, inCurrencyOf));
        }
    }

    private void add(String key, String text) {
        if (!text.isEmpty()) {
            lines.add(texts.line(language, "confirmation." + key, Map.of("text", text)));
        }
    }

    private String inLanguage(JsonNode record, String field, String secondField) {
        String second = record.has(secondField) ? record.path(secondField).asString() : null;
        return new BilingualName(record.path(field).asString(""), second).in(language, firstLanguage);
    }

    private String span(JsonNode period) {
        return time(period.path("start")) + " – " + time(period.path("end"));
    }

    private String time(JsonNode time) {
        return time.isString() ? texts.time(Instant.parse(time.asString()), language) : "";
    }

    private String money(long amount, JsonNode inCurrencyOf) {
        return MessageTexts.money(
                new Amount(amount, inCurrencyOf.path("currency").asString()), texts.localeOf(language));
    }

    private static long minorUnits(JsonNode money) {
        return money.path("amount").asLong(0);
    }

    private static String joined(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).distinct().collect(Collectors.joining(", "));
    }
}
