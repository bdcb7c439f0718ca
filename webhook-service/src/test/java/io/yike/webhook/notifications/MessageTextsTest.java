package io.yike.webhook.notifications;

import static io.yike.webhook.notifications.ExampleNotifications.NOW;
import static io.yike.webhook.notifications.ExampleNotifications.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.contracts.event.BookingCorrected;
import io.yike.facts.CityFacts;
import io.yike.facts.LanguageFiles;
import io.yike.webhook.notifications.MessageTexts.Text;
import io.yike.webhook.notifications.domain.Channel;
import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.notifications.domain.Notification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the notification texts for the example events of the contracts.
class MessageTextsTest {

    private static final MessageTexts PORTO = texts("PT", "EUR", "Europe/Lisbon");

    @ParameterizedTest
    @EnumSource(Moment.class)
    void writesEveryNotificationTypeInEveryLanguageWithoutIdsOrPlaceholders(Moment moment) throws IOException {
        Notification notification = read(moment, Map.of()).orElseThrow();

        assertThat(MessageTexts.LANGUAGES.stream().map(language -> PORTO.write(notification, language)))
                .allSatisfy(text -> {
                    assertThat(text.title()).isNotBlank().hasSizeLessThanOrEqualTo(20);
                    assertThat(text.body()).isNotBlank().doesNotContain("{", "null", "0193");
                    assertThat(text.values().keySet()).isEqualTo(MessageTexts.valueNames(moment));
                })
                .extracting(Text::body)
                .doesNotHaveDuplicates();
    }

    @Test
    void usesTheOperatorsLanguageFileAndEnglishForItsGaps(@TempDir Path folder) throws IOException {
        Notification parcel = read(Moment.CELL_OPENED, Map.of("expiresAt", "2026-07-03T23:30:00Z", "facilityName", "A"))
                .orElseThrow();
        Files.writeString(
                folder.resolve("es.properties"), "notification." + parcel.key() + ".body = Recoja en {place} {typo}");
        var texts = new MessageTexts(CityFacts.read(_ -> ""), LanguageFiles.read(folder.toString()));

        Text text = texts.write(parcel, "es");

        assertThat(text.body()).isEqualTo("Recoja en A {typo}");
        assertThat(texts.builtInTexts("es")).containsEntry("notification." + parcel.key() + ".title", text.title());
    }

    @Test
    void usesTheCitysTimeZoneAndKeepsANameAsItIs() throws IOException {
        Notification parcel = read(
                        Moment.CELL_OPENED, Map.of("expiresAt", "2026-07-03T23:30:00Z", "facilityName", "$1 {time}"))
                .orElseThrow();

        assertThat(PORTO.write(parcel, "es").body())
                .isEqualTo("Collect your delivery at $1 {time} by 4 Jul, 00:30. The code is in the app.");
        assertThat(texts("US", "USD", "America/New_York").write(parcel, "en").body())
                .contains("Jul 3, 7:30 PM");
        assertThat(texts("CN", "CNY", "Asia/Shanghai").write(parcel, "zh").values())
                .containsEntry("time", "2026-07-04 07:30");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"PT|EUR|pt|3,50", "CN|CNY|zh|¥3.50", "JP|JPY|en|¥350", "KW|KWD|en|0.350"})
    void writesAnAmountWithTheDigitsOfItsCurrency(String country, String currency, String language, String expected)
            throws IOException {
        Notification refund = read(
                        Moment.ORDER_REFUNDED, Map.of("refunded", Map.of("amount", 350, "currency", currency)))
                .orElseThrow();

        assertThat(texts(country, currency, "UTC").write(refund, language).body())
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "ORDER_UNFULFILLED, PT2H",
        "ORDER_READY, PT2H",
        "BOOKING_OVERDUE, PT2H",
        "MEDICINE_RECALLED, P3D",
        "ORDER_REFUNDED, P1D",
        "ORDER_CANCELLED, P1D"
    })
    void expiresAMessageWithoutADeadlineAfterAFixedTime(Moment moment, Duration lasts) throws IOException {
        assertThat(read(moment, Map.of()).orElseThrow().endsAt()).isEqualTo(NOW.plus(lasts));
    }

    @Test
    void saysWhereToCollectACashRefundAndLaterThatItWasPaid() throws IOException {
        Notification due = read(Moment.REFUND_DUE, Map.of()).orElseThrow();
        Notification paid = read(Moment.ORDER_REFUNDED, Map.of("byHand", true)).orElseThrow();

        assertThat(PORTO.write(due, "en").body()).contains("Collect 5,00", "in cash at Daybreak 05");
        assertThat(due.path()).startsWith("/resident/order/?id=");
        assertThat(PORTO.write(paid, "en").title()).isEqualTo("Refund paid");
    }

    @Test
    void namesAStoreInTheReadersLanguage() throws IOException {
        Notification offer = read(Moment.STORE_OFFER_MADE, Map.of("storeName", "晨篱便利", "storeSecondName", "Daybreak"))
                .orElseThrow();

        assertThat(PORTO.write(offer, "zh").body()).contains("晨篱便利");
        assertThat(PORTO.write(offer, "pt").body()).contains("Daybreak");
    }

    @Test
    void announcesNoRefundWhenOnlyASubsidyIsReversed() throws IOException {
        assertThat(read(Moment.ORDER_REFUNDED, Map.of("refunded", Map.of("amount", 0, "currency", "EUR"))))
                .isEmpty();
    }

    @Test
    void sendsNoNotificationForTheResidentsOwnAction() throws IOException {
        assertThat(read(Moment.ORDER_CANCELLED, Map.of("fault", "resident", "actor", "resident")))
                .isEmpty();
        assertThat(read(Moment.CELL_OPENED, Map.of("use", "collect"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ORDER_CANCELLED, reason, round_too_small, Too few neighbours joined",
        "ORDER_CANCELLED, reason, round_cancelled, The store cancelled the group buy",
        "ROUND_CLOSED, reason, round_too_small, closed with too few orders",
        "ORDER_READY, roundId, 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b38, when and where to collect it"
    })
    void hasItsOwnTextsForRounds(Moment moment, String field, String value, String english) throws IOException {
        Notification notification = read(moment, Map.of(field, value)).orElseThrow();

        assertThat(PORTO.write(notification, "en").body()).contains(english);
        assertThat(MessageTexts.LANGUAGES)
                .allSatisfy(language ->
                        assertThat(PORTO.write(notification, language).title()).hasSizeBetween(1, 20));
    }

    @ParameterizedTest
    @CsvSource({"ORDER_READY", "ORDER_PICKUP_MOVED"})
    void namesThePlaceAndTheWindowOfAPickup(Moment moment) throws IOException {
        var window = Map.of("start", "2040-01-05T11:00:00Z", "end", "2040-01-05T11:30:00Z");
        Notification notification =
                read(moment, Map.of("placeName", "East gate", "window", window)).orElseThrow();

        assertThat(PORTO.write(notification, "en").body()).contains("at East gate on 5 Jan, 11:00–11:30");
        assertThat(notification.time()).isEqualTo("2040-01-05T11:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "ORDER_UNFULFILLED, reason, stores_declined, No store accepted",
        "ORDER_UNFULFILLED, reason, no_courier, order it for pickup",
        "ORDER_UNFULFILLED, reason, item_sold_out, sold out",
        "ORDER_CANCELLED, reason, item_sold_out, sold out",
        "ORDER_CANCELLED, reason, store_closed, the store is closed",
        "ORDER_CANCELLED, reason, store_silent, did not pack",
        "ORDER_RETURNED, reason, no_courier, No courier took",
        "ORDER_RETURNED, reason, not_collected, not collected",
        "ORDER_RETURNED, reason, wrong_address, could not be handed over",
        "STORE_ORDER_RETURNED, reason, not_collected, did not collect",
        "BOOKING_REFUSED, reason, not_decided_in_time, not answered",
        "BOOKING_CHANGED, reason, move_refused, not approved",
        "BOOKING_CANCELLED, reason, closed, was closed",
        "BOOKING_CHANGED, reason, closed, Return it by",
        "BOOKING_REFUNDED, to, cash, in cash",
        "BOOKING_REFUNDED, to, waived, less",
        "BOOKING_CORRECTED, reason, revived, valid again",
        "BOOKING_CORRECTED, reason, fewer_units, fewer items",
        "BOOKING_CORRECTED, reason, unit_swapped, updated",
        "BOOKING_CORRECTED, reason, unit_lost, as lost",
        "BOOKING_CORRECTED, reason, cut_short, unused time",
        "BOOKING_CORRECTED, reason, return_undone, still on loan",
        "BOOKING_CORRECTED, reason, cash_undone, at the counter",
        "BOOKING_CORRECTED, reason, no_show_excused, no longer counts",
        "BOOKING_CORRECTED, reason, available_again, available again",
        "BOOKING_CANCELLED, reason, unavailable, not available",
        "BOOKING_CANCELLED, reason, worker_absent, No worker came",
        "BOOKING_WORKER_DEPARTED, workerName, Zhao Min, Zhao Min is on the way",
        "BOOKING_DELAYED, visit, true, worker may be late",
        "BOOKING_NO_SHOW, visit, true, nobody at home",
        "RECYCLING_PICKUP_CANCELLED, reason, payment_refused, payment failed",
        "RECYCLING_PICKUP_CORRECTED, change, corrected, was corrected",
        "RECYCLING_PICKUP_CORRECTED, change, refunded, is being refunded",
        "RECYCLING_PICKUP_CORRECTED, change, adjusted, adjusted your credit",
        "RECYCLING_PICKUP_NOT_COLLECTED, reason, missed, planned again",
        "RECYCLING_PICKUP_NOT_COLLECTED, reason, no_access, could not get to",
        "RECYCLING_PICKUP_NOT_COLLECTED, reason, refused, could not accept",
        "RECYCLING_PICKUP_NOT_COLLECTED, reason, lapsed, has ended",
        "RECYCLING_WEIGH_IN_REVIEWED, decision, refuse, no credit",
        "APPLICATION_DECIDED, decision, refused, was refused"
    })
    void saysWhatHappened(Moment moment, String field, String value, String english) throws IOException {
        Notification notification = read(moment, Map.of(field, value)).orElseThrow();

        assertThat(PORTO.write(notification, "en").body()).contains(english);
        assertThat(MessageTexts.LANGUAGES)
                .allSatisfy(language ->
                        assertThat(PORTO.write(notification, language).title()).hasSizeBetween(1, 20));
    }

    @ParameterizedTest
    @CsvSource({
        "STORE_ORDER_CANCELLED, actor, store",
        "STORE_ORDER_CANCELLED, from, offered",
        "DELIVERY_UNASSIGNED, reason, courier_withdrew",
        "DELIVERY_RETURNING, reason, recipient_unreachable",
        "DELIVERY_DELIVERED, proof, recipient_code",
        "KEEPER_BOOKING_CANCELLED, reason, closed",
        "KEEPER_BOOKING_CANCELLED, start, 2026-07-03T09:00:00Z",
        "BOOKING_CANCELLED, reason, withdrawn",
        "BOOKING_CHARGED, purpose, fee",
        "BOOKING_OVERDUE, visit, true",
        "KEEPER_BOOKING_DELAYED, visit, true",
        "BOOKING_REQUESTED, followsInSeries, true",
        "BOOKING_CONFIRMED, followsInSeries, true",
        "BOOKING_REFUSED, followsInSeries, true",
        "RECYCLING_PICKUP_COMPLETED, outcome, partly"
    })
    void sendsNothingForAnOwnActionOrOrdinaryProgress(Moment moment, String field, String value) throws IOException {
        assertThat(read(moment, Map.of(field, value))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(BookingCorrected.Reason.class)
    void describesTheCorrectionOfAVisitWithoutItemsOrACounter(BookingCorrected.Reason reason) throws IOException {
        Notification corrected = read(
                        Moment.BOOKING_CORRECTED,
                        Map.of("visit", true, "reason", reason.name().toLowerCase(Locale.ROOT)))
                .orElseThrow();

        assertThat(PORTO.write(corrected, "en").body()).doesNotContain("item", "handed", "loan", "counter");
        assertThat(MessageTexts.LANGUAGES)
                .allSatisfy(language ->
                        assertThat(PORTO.write(corrected, language).title()).hasSizeBetween(1, 20));
    }

    @Test
    void notifiesAStoreNeitherOfEachOrderOfARoundNorOfItsOwnCancellation() throws IOException {
        assertThat(read(Moment.STORE_OFFER_MADE, Map.of("roundId", UUID.randomUUID())))
                .isEmpty();
        assertThat(read(Moment.ROUND_CLOSED, Map.of("reason", "round_cancelled")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ORDER_COMPLETED, order", "BOOKING_COMPLETED, booking", "RECYCLING_PICKUP_COMPLETED, pickup"})
    void linksToTheReceiptByEmailOnly(Moment moment, String kind) throws IOException {
        assertThat(read(moment, Map.of()).orElseThrow().path())
                .matches("/resident/receipt/\\?" + kind + "=[0-9a-f-]{36}");
        assertThat(Arrays.stream(Channel.values()).filter(moment::uses)).containsExactly(Channel.EMAIL);
    }

    @Test
    void namesTheNextStoreAndWhatItCostsMoreUnlessAPlatformDecides() throws IOException {
        Map<String, Object> store = new HashMap<>(Map.of("storeName", "西园超市", "storeSecondName", "Xiyuan"));
        store.putAll(Map.of("pricedBy", "store", "promiseAt", "2027-01-04T10:40:00Z"));
        assertThat(unfulfilled(store, "en")).contains("Xiyuan has the same goods");

        store.put("priceDifference", Map.of("amount", 150, "currency", "CNY"));
        assertThat(unfulfilled(store, "en")).contains("Xiyuan has it for", "1.50 more, by 4 Jan, 18:40");
        assertThat(unfulfilled(store, "zh")).contains("西园超市有货，贵 ¥1.50", "18:40");

        store.put("pricedBy", "platform");
        assertThat(unfulfilled(store, "en")).doesNotContain("Xiyuan");
    }

    private static String unfulfilled(Map<String, Object> nextStore, String language) throws IOException {
        Notification notification =
                read(Moment.ORDER_UNFULFILLED, Map.of("nextStore", nextStore)).orElseThrow();
        return texts("CN", "CNY", "Asia/Shanghai").write(notification, language).body();
    }

    @Test
    void sendsSmsOnlyForTheListedNotificationTypes() {
        assertThat(Arrays.stream(Moment.values()).filter(moment -> moment.uses(Channel.SMS)))
                .extracting(Moment::key)
                .containsExactlyInAnyOrder(
                        "store.offer_reminded",
                        "cell.opened",
                        "booking.offered",
                        "booking.reminded",
                        "recycling.pickup_reminded",
                        "recycling.pickup_booked",
                        "recycling.pickup_changed",
                        "order.unfulfilled",
                        "order.pickup_moved",
                        "order.ready",
                        "booking.due_soon",
                        "booking.overdue",
                        "medicine.recalled",
                        "order.postponed",
                        "delivery.courier_wanted",
                        "booking.changed",
                        "booking.cancelled",
                        "recycling.pickup_cancelled");
    }

    @Test
    void aSubstituteIsAnnouncedByNameAndOnceForASeries() throws IOException {
        assertThat(read(Moment.BOOKING_CHANGED, Map.of("reason", "worker_changed", "workerName", "Zhou"))
                        .map(each -> each.key() + " " + each.place()))
                .contains("booking.changed.worker_changed Zhou");
        assertThat(read(Moment.BOOKING_CHANGED, Map.of("reason", "worker_changed", "laterDates", 3))
                        .map(Notification::key))
                .contains("booking.changed.worker_changed_later");
        assertThat(read(Moment.BOOKING_CHANGED, Map.of("reason", "worker_changed", "followsInSeries", true)))
                .isEmpty();
    }

    @Test
    void aNewPlaceIsAnnouncedOnceForASeries() throws IOException {
        assertThat(read(Moment.BOOKING_CHANGED, Map.of("newPlace", true)).map(Notification::key))
                .contains("booking.changed.new_place");
        assertThat(read(Moment.BOOKING_CHANGED, Map.of("newPlace", true, "followsInSeries", true)))
                .isEmpty();
    }

    private static MessageTexts texts(String country, String currency, String zone) {
        Map<String, String> facts = Map.of("country", country, "currency", currency, "zone", zone);
        return new MessageTexts(CityFacts.read(key -> facts.getOrDefault(key, "")), LanguageFiles.NONE);
    }
}
