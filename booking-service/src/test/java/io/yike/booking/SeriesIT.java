package io.yike.booking;

import static io.yike.booking.TestFacility.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.FakeWallet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Tests that a weekly series needs one payment and one decision.
class SeriesIT extends AtTheDesk {

    @Autowired
    private FakeWallet wallet;

    private String series = "";
    private List<UUID> dates = List.of();

    @BeforeEach
    void holdThreeEvenings() {
        ApiResponse created = ok(asAnn.post(
                "/v1/booking-series",
                Map.of(
                        "recurrence",
                        "FREQ=WEEKLY;COUNT=3",
                        "booking",
                        TestFacility.booking(hours(0), hours(2), room(Map.of("approvalHours", 48))))));
        series = "/v1/booking-series/" + created.text("/seriesId");
        dates = created.json().findValuesAsString("bookingId").stream()
                .map(UUID::fromString)
                .toList();
    }

    /// The refunds of one checkout are spaced out in time.
    private void awaitRefunds(String reference, long total) {
        eventually(() -> {
            clock.advance(Duration.ofSeconds(30));
            assertThat(wallet.refunded(reference)).isEqualTo(total);
        });
    }

    private void awaitOneMessage(String type) {
        assertThat(dates.stream()
                        .map(id -> events.await("booking." + type + ".v1", id))
                        .filter(event -> !event.at("/data/followsInSeries").asBoolean(false)))
                .hasSize(1);
    }

    @Test
    void paysAllDatesWithOneCheckoutAndRefundsEachSeparately() {
        assertThat(asAnn.get(series).text("/due/amount")).isEqualTo("21000");
        assertThat(asAnn.post(series + "/confirm").code()).isEqualTo("payment_required");
        Map<String, Object> checkout = Map.of("payment", Map.of("method", "provider", "checkout", true));
        ok(asAnn.post(series + "/confirm", checkout));
        ok(asAnn.post(series + "/confirm", checkout));

        String reference = wallet.start(asAnn, path(dates.getFirst()));
        wallet.pay(api, reference);

        assertThat(wallet.opened(reference).amount().amount()).isEqualTo(21000);
        awaitOneMessage("requested");
        assertThat(ok(keeper.post(series + "/approve")).json().findValuesAsString("state"))
                .containsOnly("confirmed");
        awaitOneMessage("confirmed");
        ok(asAnn.post(path(dates.getLast()) + "/cancel"));
        awaitRefunds(reference, 7000);

        ok(asAnn.post(path(dates.getFirst()) + "/cancel"));
        UUID second = dates.get(1);
        handOut(second);
        takeBack(second);
        ok(keeper.post(path(second) + "/refunds", Map.of("reason", "goodwill", "amount", yuan(500))));
        awaitRefunds(reference, 14500);
        awaitLedger(second, "facility booking_fee 2000", "facility refund -500", "payment-provider captured -1500");
    }

    @Test
    void releasesEveryCardPaymentOfARefusedSeries() {
        String token = "tok_good_" + dates.getFirst();
        ok(asAnn.post(series + "/confirm", Map.of("payment", Map.of("method", "provider", "token", token))));
        awaitOneMessage("requested");

        ok(keeper.post(series + "/refuse", Map.of("reason", "needed_otherwise")));

        awaitOneMessage("refused");
        eventually(() -> assertThat(PROVIDER.effects(token))
                .filteredOn(effect -> effect.startsWith("void"))
                .hasSize(6));
        assertThat(asAnn.post(series + "/confirm").code()).isEqualTo("booking_ended");
    }
}
