package io.yike.city.demand;

import io.yike.contracts.event.BookingTurnedAway;
import io.yike.contracts.event.StoreDemandUnmet;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// What nobody could bring, and what nobody could lend.
@Configuration(proxyBeanMethods = false)
class DemandMessages {

    private final Demands demands;

    DemandMessages(Demands demands) {
        this.demands = demands;
    }

    /// An order that needs several things is one case, of the first of them.
    @Bean
    EventHandler<StoreDemandUnmet> demandUnmet() {
        return EventHandler.of(StoreDemandUnmet.TYPE, StoreDemandUnmet.class, StoreDemandUnmet::demandId, event -> {
            StoreDemandUnmet told = event.data();
            demands.add(
                    told.hour(),
                    new Cell(told.cellRow(), told.cellColumn()),
                    told.capabilities().stream().findFirst().orElse(Demands.GOODS),
                    told.reason(),
                    told.cases());
            return EventOutcome.applied();
        });
    }

    @Bean
    EventHandler<BookingTurnedAway> turnedAway() {
        return EventHandler.of(
                BookingTurnedAway.TYPE, BookingTurnedAway.class, BookingTurnedAway::facilityId, event -> {
                    BookingTurnedAway told = event.data();
                    String need = told.kind() == BookingTurnedAway.Kind.ROOM ? "room" : "item";
                    return demands.placeOf(told.facilityId())
                            .map(place -> {
                                demands.add(told.hour(), Cell.of(place), need, "taken", told.cases());
                                return EventOutcome.applied();
                            })
                            .orElseGet(() -> demands.isOfACategory(need)
                                    ? EventOutcome.early("the facility is not known yet")
                                    : EventOutcome.ignored("no rulebook category matches this kind"));
                });
    }
}
