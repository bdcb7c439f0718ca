package io.yike.recycling.pickups.adapter;

import io.yike.contracts.event.TakebackAsked;
import io.yike.contracts.event.TakebackWithdrawn;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.recycling.pickups.QuotePickup.Wished;
import io.yike.recycling.pickups.TakeBackOldOnes;
import io.yike.recycling.pickups.domain.Condition;
import io.yike.recycling.pickups.domain.Standing;
import io.yike.travel.Coordinate;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// order-service asks for old appliances to be fetched, and takes it back.
@Configuration(proxyBeanMethods = false)
class TakeBackMessages {

    @Bean
    EventHandler<TakebackAsked> takeBackAsked(TakeBackOldOnes takeBackOldOnes) {
        return EventHandler.of(TakebackAsked.TYPE, TakebackAsked.class, TakebackAsked::takeBackId, event -> {
            TakebackAsked asked = event.data();
            var stands = asked.standing();
            return takeBackOldOnes.book(new TakeBackOldOnes.Asked(
                            asked.takeBackId(),
                            asked.orderId(),
                            asked.residentId(),
                            new Coordinate(asked.place().lat(), asked.place().lng()),
                            asked.items().stream()
                                    .map(item -> new Wished(
                                            item.code(),
                                            Condition.valueOf(item.condition().name()),
                                            1,
                                            List.of()))
                                    .toList(),
                            new Standing(
                                    stands.floor(),
                                    stands.lift(),
                                    Standing.Where.valueOf(stands.where().name()),
                                    stands.assisted(),
                                    null),
                            asked.earliest()))
                    ? EventOutcome.applied()
                    : EventOutcome.ignored("the take-back was already processed");
        });
    }

    @Bean
    EventHandler<TakebackWithdrawn> takeBackWithdrawn(TakeBackOldOnes takeBackOldOnes) {
        return EventHandler.of(
                TakebackWithdrawn.TYPE,
                TakebackWithdrawn.class,
                TakebackWithdrawn::takeBackId,
                event -> takeBackOldOnes.withdraw(event.data().takeBackId())
                        ? EventOutcome.applied()
                        : EventOutcome.early("the take-back request has not arrived yet"));
    }
}
