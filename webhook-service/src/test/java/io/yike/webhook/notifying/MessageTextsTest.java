package io.yike.webhook.notifying;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.facts.CityFacts;
import io.yike.webhook.notifying.MessageTexts.Text;
import io.yike.webhook.notifying.domain.Channel;
import io.yike.webhook.notifying.domain.Moment;
import io.yike.webhook.notifying.domain.Notification;
import io.yike.webhook.publishing.domain.PublicEvent;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Notifications for the example events of the contracts.
class MessageTextsTest {

    private static final Instant NOW = Instant.parse("2026-07-01T09:00:00Z");
    private static final MessageTexts PORTO = texts("PT", "EUR", "Europe/Lisbon");

    @ParameterizedTest
    @EnumSource(Moment.class)
    void writesEveryMomentInEveryLanguageWithoutIdsOrPlaceholders(Moment moment) throws IOException {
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
    void usesTheCitysTimeZoneAndKeepsANameAsItIs() throws IOException {
        Notification parcel = read(
                        Moment.CELL_OPENED, Map.of("expiresAt", "2026-07-03T23:30:00Z", "facilityName", "$1 {time}"))
                .orElseThrow();

        assertThat(PORTO.write(parcel, "es").body())
                .isEqualTo("Collect your delivery at $1 {time} by 4 Jul, 00:30. The code is in the app.");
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
    void endsNewsWithoutADeadlineAfterAFixedTime(Moment moment, Duration lasts) throws IOException {
        assertThat(read(moment, Map.of()).orElseThrow().endsAt()).isEqualTo(NOW.plus(lasts));
    }

    @Test
    void announcesNoRefundWhenOnlyASubsidyIsReversed() throws IOException {
        assertThat(read(Moment.ORDER_REFUNDED, Map.of("refunded", Map.of("amount", 0, "currency", "EUR"))))
                .isEmpty();
    }

    @Test
    void saysNothingAboutWhatTheResidentDid() throws IOException {
        assertThat(read(Moment.ORDER_CANCELLED, Map.of("fault", "resident"))).isEmpty();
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

    @Test
    void notifiesAStoreNeitherOfEachOrderOfARoundNorOfItsOwnCancellation() throws IOException {
        assertThat(read(Moment.STORE_OFFER_MADE, Map.of("roundId", UUID.randomUUID())))
                .isEmpty();
        assertThat(read(Moment.ROUND_CLOSED, Map.of("reason", "round_cancelled")))
                .isEmpty();
    }

    @Test
    void spendsAnSmsOnlyOnTheseMoments() {
        assertThat(Arrays.stream(Moment.values()).filter(moment -> moment.uses(Channel.SMS)))
                .extracting(Moment::key)
                .containsExactlyInAnyOrder(
                        "cell.opened",
                        "booking.offered",
                        "booking.reminded",
                        "recycling.pickup_reminded",
                        "order.unfulfilled",
                        "order.ready",
                        "booking.overdue",
                        "medicine.recalled");
    }

    private static MessageTexts texts(String country, String currency, String zone) {
        Map<String, String> facts = Map.of("country", country, "currency", currency, "zone", zone);
        return new MessageTexts(CityFacts.read(key -> facts.getOrDefault(key, "")));
    }

    private static Optional<Notification> read(Moment moment, Map<String, Object> changes) throws IOException {
        String file = "/io/yike/contracts/events/" + moment.eventType() + ".example.json";
        Map<String, Object> data = new HashMap<>();
        try (InputStream example = Objects.requireNonNull(MessageTextsTest.class.getResourceAsStream(file))) {
            JsonMapper json = JsonMapper.shared();
            data.putAll(json.convertValue(
                    json.readTree(example).path("data"), new TypeReference<Map<String, Object>>() {}));
        }
        data.putAll(Map.of("use", "drop", "fault", "store"));
        data.putIfAbsent("expiresAt", NOW.toString());
        data.putAll(changes);
        return Notification.of(
                moment,
                new PublicEvent(UUID.randomUUID(), moment.eventType(), "/test", UUID.randomUUID(), 1, NOW, data),
                true);
    }
}
