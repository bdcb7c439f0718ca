package io.yike.city;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.contracts.event.FacilityListed;
import io.yike.contracts.event.Point;
import io.yike.kit.event.Event;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// booking-service lists a market without rooms and items.
class MarketListingIT extends InACity {

    @Autowired
    private EventHandler<FacilityListed> facilityListed;

    /// Grades count outlets, so a facility that becomes no outlet changes none.
    @Test
    void aMarketChangesNoCirclesGrade() {
        UUID id = UUID.randomUUID();
        var market = new FacilityListed(
                id, "Flea market", new Point(City.LAT, City.LNG), List.of(), 0, 0, FacilityListed.State.THERE);

        EventOutcome outcome = facilityListed.on(new Event<>(
                UUID.randomUUID(), FacilityListed.TYPE, "/booking-service", id.toString(), 1, clock.instant(), market));

        assertThat(outcome).isInstanceOf(EventOutcome.Ignored.class);
        assertThat(api.get("/v1/outlets?lat=%s&lng=%s&limit=200".formatted(City.LAT, City.LNG))
                        .json()
                        .required("items")
                        .findValuesAsString("name"))
                .doesNotContain("Flea market");
    }
}
