package io.yike.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.Tokens;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Keepers receive the events of their facility, and crews those of their route.
class FacilitiesAndCrewsIT extends WebhookTestBase {

    private final Caller keeper = Tokens.caller(Role.KEEPER, "facility:" + scenario.facilityId());

    @Test
    void publishesToAKeeperTheBookingEventsThatInvolveTheFacility() {
        publish(scenario, "booking.held.v1");
        publish(scenario, "booking.requested.v1");
        publish(scenario, "booking.confirmed.v1");
        publish(scenario, "booking.changed.v1");
        publish(scenario, "booking.charged.v1");
        publish(scenario, "booking.cancelled.v1");
        publish(Scenario.some(), "booking.confirmed.v1");
        Caller resident = Tokens.caller(Role.RESIDENT, "resident:" + scenario.residentId());
        awaitFeed(resident, 6);

        List<JsonNode> events = feed(keeper);

        assertThat(events)
                .extracting(event -> event.path("type").asString())
                .containsExactlyInAnyOrder(
                        "booking.requested.v1", "booking.confirmed.v1", "booking.changed.v1", "booking.cancelled.v1");
        assertThat(events)
                .allSatisfy(event -> assertThat(event.at("/data/facilityId").asString())
                        .isEqualTo(scenario.facilityId().toString()));
    }

    @Test
    void publishesAnAdjustmentToItsPartyAloneAndNamesTheActorIfItIsKnown() {
        String type = "account.booking_adjusted.v1";
        var data = scenario.data(type).put("party", "facility:" + scenario.facilityId());
        sender.send(UUID.randomUUID(), "/booking-service", type, UUID.randomUUID(), 1, data, "operator");
        publish(scenario, "booking.cancelled.v1");

        List<JsonNode> events = awaitFeed(keeper, 2);

        assertThat(events)
                .extracting(event -> event.path("type").asString() + " by "
                        + event.path("actor").asString("unknown"))
                .containsExactlyInAnyOrder(type + " by operator", "booking.cancelled.v1 by unknown");
        assertThat(events).extracting(event -> event.path("data").toString()).contains(data.toString());
        assertThat(awaitFeed(Tokens.caller(Role.RESIDENT, "resident:" + scenario.residentId()), 1))
                .hasSize(1);
    }

    @Test
    void publishesARouteChangeToItsCrew() {
        Caller crew = Tokens.caller(Role.CREW, "crew:" + scenario.crewId());
        Hook hook = hook(crew, "recycling.*");

        publish(scenario, "recycling.route_changed.v1");

        assertThat(awaitFeed(crew, 1).getFirst().at("/data/crewId").asString())
                .isEqualTo(scenario.crewId().toString());
        awaitCalls(hook, 1);
        assertThat(types(hook)).containsExactly("recycling.route_changed.v1");
        assertThat(feed(Tokens.caller(Role.CREW, "crew:" + Scenario.some().crewId())))
                .isEmpty();
    }
}
