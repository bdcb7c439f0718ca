package io.yike.recycling;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiResponse;
import io.yike.recycling.RecyclingFixture.Bin;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests a deposit of ¥0.10 per bottle in addition to ¥1.20 per kilogram.
class DepositIT extends RecyclingTestBase {

    private final UUID resident = UUID.randomUUID();

    @BeforeEach
    void setUp() {
        city.setPlasticPrice();
        Instant from = city.now().plusSeconds(30);
        Map<String, Object> price = new HashMap<>(RecyclingFixture.price(120, from));
        price.put("perPiece", RecyclingFixture.money(10));
        ApiResponse set = city.operator().post("/v1/material-prices", price);
        assertThat(set.text("/perPiece/amount")).isEqualTo("10");
        clock.advance(Duration.ofSeconds(31));
    }

    /// Starts a drop-off, enters its code at the bin, and returns its id.
    ///
    /// @param counted the resident's own count of pieces
    private UUID opened(Bin bin, int counted) {
        ApiResponse dropOff = city.resident(resident)
                .post("/v1/drop-offs", Map.of("pointId", bin.pointId(), "material", "plastic", "pieces", counted));
        return RecyclingFixture.id(
                city.device(bin.deviceId())
                        .post("/v1/devices/" + bin.deviceId() + "/openings", Map.of("code", dropOff.text("/code"))),
                "/dropOffId");
    }

    private ApiResponse weighed(Bin bin, Map<String, Object> weight) {
        return city.device(bin.deviceId()).post("/v1/devices/" + bin.deviceId() + "/weigh-ins", weight);
    }

    @Test
    void aScheduledPriceKeepsTheDepositThatItOmits() {
        Map<String, Object> price =
                new HashMap<>(RecyclingFixture.price(130, city.now().plusSeconds(30)));
        price.remove("perPiece");

        ApiResponse next = city.operator().post("/v1/material-prices", price);
        clock.advance(Duration.ofSeconds(31));

        assertThat(next.text("/perPiece/amount")).isEqualTo("10");
    }

    @Test
    void bottlesAreCreditedByTheResidentsCountAndCorrected() {
        Bin bin = city.bin();

        ApiResponse weighIn = weighed(bin, city.weight(opened(bin, 3), 1000));

        assertThat(weighIn.text("/credited/amount")).isEqualTo("150");
        assertThat(weighIn.text("/perPiece/amount")).isEqualTo("10");
        ApiResponse corrected = city.operator()
                .post(
                        "/v1/weigh-ins/" + weighIn.text("/weighInId") + "/correct",
                        Map.of("weightGrams", 1000, "pieces", 2, "reason", "one was broken"));
        assertThat(corrected.text("/credited/amount")).isEqualTo("140");
        assertThat(corrected.text("/corrections/0/piecesBefore")).isEqualTo("3");
        assertThat(city.credit(resident).text("/balance/amount")).isEqualTo("140");
    }

    @Test
    void prefersTheBinsCountAndHoldsAWeighInThatIsTooLight() {
        Bin bin = city.bin();
        Map<String, Object> counted = new HashMap<>(city.weight(opened(bin, 90), 1000));
        counted.put("pieces", 2);

        assertThat(weighed(bin, counted).text("/credited/amount")).isEqualTo("140");
        ApiResponse tooLight = weighed(bin, city.weight(opened(bin, 500), 1000));

        assertThat(tooLight.text("/state")).isEqualTo("held");
        assertThat(tooLight.text("/reasons/0")).isEqualTo("too_light");
    }
}
