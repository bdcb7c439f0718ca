package io.yike.webhook.printing;

import io.yike.kit.name.BilingualName;
import io.yike.webhook.notifications.MessageTexts;
import io.yike.webhook.notifications.domain.Notification;
import io.yike.webhook.printing.TicketPaper.Voice;
import io.yike.webhook.printing.TicketSources.BagDetails;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Writes one ticket in its printer's language. A bag's ticket has the fields of the one that the store's page prints.
final class TicketText {

    /// The SKU of a line that is none of the store's items.
    private static final String UNLISTED = "yike:unlisted";

    private final MessageTexts texts;
    private final String language;
    private final TicketPaper paper;

    TicketText(MessageTexts texts, Printer printer) {
        this.texts = texts;
        this.language = printer.language();
        this.paper = new TicketPaper(printer.paperWidth());
    }

    String testPage(JsonNode store, Instant now) {
        paper.say(Voice.NEW_ORDER);
        paper.large(text("test"));
        paper.rule();
        paper.row(nameOf(store), texts.time(now, language));
        return paper.content();
    }

    String offer(JsonNode offer) {
        int pieces = offer.path("lines")
                .valueStream()
                .mapToInt(line -> line.path("quantity").asInt())
                .sum();
        paper.say(Voice.NEW_ORDER);
        paper.large(text("offered"));
        paper.row(text("pieces", Integer.toString(pieces)), money(offer.path("storeTotal")));
        paper.line(text("accept_by", time(offer.path("expiresAt"))));
        return paper.content();
    }

    String cancellation(StoreOrder read) {
        paper.say(Voice.ORDER_CHANGED);
        addNumber(read);
        paper.large(text("cancelled"));
        paper.line(text("unpack"));
        return paper.content();
    }

    String changeToPickup(StoreOrder read) {
        paper.say(Voice.ORDER_CHANGED);
        addNumber(read);
        paper.large(text("changed_to_pickup"));
        addPayment(read, MissingNode.getInstance());
        return paper.content();
    }

    String bag(StoreOrder read, BagDetails details, boolean isCopy) {
        JsonNode order = read.order();
        addNumber(read);
        if (isCopy) {
            paper.line(text("copy"));
        } else if (read.offer().path("automatic").asBoolean(false) && !read.isFromCounter()) {
            paper.say(Voice.NEW_ORDER);
        }
        if (read.isCancelled()) {
            paper.large(text("cancelled"));
        }
        String due = order.has("window")
                ? time(order.at("/window/start")) + " - " + time(order.at("/window/end"))
                : time(read.offer().path("promiseAt"));
        paper.line(text(read.isPickup() ? "pickup" : "delivery", due));
        if (order.has("pickupPlace") && !order.path("pickupPlace").has("storeId")) {
            paper.large(inLanguage(order.path("pickupPlace"), "name", "secondName"));
        }
        paper.line(inLanguage(order, "storeName", "storeSecondName"));
        paper.line(text("placed", time(order.path("placedAt"))));
        if (details.recipient().has("note")) {
            paper.large(text("note", details.recipient().path("note").asString()));
        }
        paper.rule();
        addBill(read);
        addPayment(read, details.delivery());
        if (read.offer().has("ageRestricted")) {
            paper.large(text("age"));
        }
        addRecipient(details.recipient());
        addIfPresent("invoice", details.invoice().path("title"));
        addIfPresent("tax_number", details.invoice().path("taxNumber"));
        if (!details.code().isEmpty()) {
            paper.rule();
            if (read.offer().has("storeDelivers")) {
                paper.large(text("own_delivery"));
            }
            paper.line(text("bag_code"));
            paper.large(details.code().replaceFirst("...", "$0 "));
        }
        return paper.content();
    }

    private void addNumber(StoreOrder read) {
        if (read.number() != null) {
            paper.large("#" + read.number());
        }
    }

    private void addBill(StoreOrder read) {
        JsonNode order = read.order();
        // Line totals include a discount, which gets a row of its own.
        long listed = 0;
        for (JsonNode line : order.path("lines")) {
            listed += addGoods(line, read);
        }
        if (!read.isFromCounter()
                && read.offer()
                        .path("acceptedLines")
                        .valueStream()
                        .anyMatch(line -> !line.path("weighed").asBoolean(true))) {
            paper.line(text("by_weight"));
        }
        paper.rule();
        long discount = listed - order.at("/goodsTotal/amount").asLong();
        if (discount > 0) {
            paper.row(text("discount"), money(-discount, order.path("total")));
        }
        if (order.at("/deliveryFee/amount").asLong() > 0) {
            paper.row(text("delivery_fee"), money(order.path("deliveryFee")));
        }
        paper.row(text("total"), money(order.path("total")));
    }

    /// Adds a line's goods with the store's own numbers and names and the buyer's prices, and returns their amount.
    private long addGoods(JsonNode line, StoreOrder read) {
        JsonNode offered = sameLine(read.offer().path("lines"), line).findAny().orElse(line);
        int missing = line.path("quantity").asInt();
        long sum = 0;
        for (JsonNode part : List.of(line.has("filled") ? line.path("filled") : line, line.path("substitute"))) {
            int quantity = part.path("quantity").asInt(0);
            if (quantity == 0) {
                continue;
            }
            boolean isSubstitute = part.path("outcome").asString("").equals("substituted");
            JsonNode item = isSubstitute
                    ? sameLine(read.offer().path("acceptedLines"), line)
                            .filter(packed -> packed.has("substituteFor"))
                            .findAny()
                            .orElse(part)
                    : offered;
            long amount = part.has("total") && !read.order().has("discount")
                    ? part.at("/total/amount").asLong()
                    : part.at("/unitPrice/amount").asLong() * quantity;
            paper.line((part.has("weightGrams") ? part.path("weightGrams").asString() + " g " : quantity + " x ")
                    + nameOf(item));
            paper.line(isSubstitute ? text("instead_of", nameOf(offered)) : "");
            String sku = item.path("sku").asString("");
            paper.row(sku.equals(UNLISTED) ? "" : sku, money(amount, part.path("unitPrice")));
            missing -= quantity;
            sum += amount;
        }
        paper.line(missing > 0 ? text("missing", missing + " x " + nameOf(offered)) : "");
        return sum;
    }

    /// Says nothing about a delivery whose payment the store may not see, because the courier may have to collect it.
    private void addPayment(StoreOrder read, JsonNode delivery) {
        if (!read.isBagInStore() || (!read.isPickup() && delivery.isMissingNode())) {
            return;
        }
        boolean isDue = delivery.has("collect")
                || read.order().at("/payment/status").asString("").equals("due");
        paper.large(isDue ? text("due", money(read.order().path("total"))) : text("paid"));
    }

    /// Masks the name and the phone number, because anyone can read a bag's ticket.
    private void addRecipient(JsonNode recipient) {
        paper.line(recipient.path("address").asString(""));
        String name = recipient.path("name").asString("");
        String phone = recipient.path("phone").asString("");
        if (!name.isEmpty()) {
            paper.line(Character.toString(name.codePointAt(0)) + "* "
                    + text("phone", phone.substring(Math.max(0, phone.length() - 4))));
        }
    }

    private void addIfPresent(String key, JsonNode value) {
        paper.line(value.isString() ? text(key, value.asString()) : "");
    }

    private static Stream<JsonNode> sameLine(JsonNode lines, JsonNode line) {
        return lines.valueStream().filter(each -> each.path("line").equals(line.path("line")));
    }

    private String nameOf(JsonNode record) {
        return inLanguage(record, "name", "secondName");
    }

    private String inLanguage(JsonNode record, String first, String second) {
        return new BilingualName(
                        record.path(first).asString(""),
                        record.has(second) ? record.path(second).asString() : null)
                .in(language, texts.firstLanguage());
    }

    private String money(JsonNode money) {
        return money(money.path("amount").asLong(), money);
    }

    private String money(long minorUnits, JsonNode inCurrencyOf) {
        return MessageTexts.money(
                new Notification.Amount(
                        minorUnits, inCurrencyOf.path("currency").asString()),
                texts.localeOf(language));
    }

    private String time(JsonNode instant) {
        return texts.time(Instant.parse(instant.asString()), language);
    }

    private String text(String key) {
        return text(key, "");
    }

    private String text(String key, String value) {
        return texts.line(language, "ticket." + key, Map.of("text", value));
    }
}
