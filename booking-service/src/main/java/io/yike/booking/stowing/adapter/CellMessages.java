package io.yike.booking.stowing.adapter;

import io.yike.booking.stowing.CellHolds;
import io.yike.booking.stowing.ChangeCellHold;
import io.yike.booking.stowing.HoldCell;
import io.yike.booking.stowing.HoldCell.Wish;
import io.yike.booking.stowing.domain.CellDecision;
import io.yike.booking.stowing.domain.CellSize;
import io.yike.contracts.event.CellHoldRequested;
import io.yike.contracts.event.CellReleaseRequested;
import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.kit.wire.WireValues;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// What other services want of cells, and what ends by itself.
@Configuration(proxyBeanMethods = false)
class CellMessages {

    @Bean
    EventHandler<CellHoldRequested> cellHoldRequested(HoldCell holdCell) {
        return EventHandler.of(
                CellHoldRequested.TYPE,
                CellHoldRequested.class,
                CellHoldRequested::holdId,
                event -> switch (holdCell.forOrder(wish(event.data()))) {
                    case HoldCell.Granted _, HoldCell.NotGranted _ -> EventOutcome.applied();
                    case HoldCell.Known() -> EventOutcome.ignored("the hold already exists");
                });
    }

    private static Wish wish(CellHoldRequested event) {
        return new Wish(
                event.holdId(),
                event.orderId(),
                event.platformId(),
                event.residentId(),
                event.facilityId(),
                WireValues.constant(CellSize.class, WireValues.word(event.size())),
                event.near().lat(),
                event.near().lng(),
                event.until());
    }

    /// Whoever waited too long for an answer gives up what may have been refused by then.
    @Bean
    EventHandler<CellReleaseRequested> cellReleaseRequested(ChangeCellHold changeCellHold, CellHolds holds) {
        return EventHandler.of(
                CellReleaseRequested.TYPE,
                CellReleaseRequested.class,
                CellReleaseRequested::holdId,
                event -> holds.isRefused(event.data().holdId())
                        ? EventOutcome.ignored("the hold was refused")
                        : released(changeCellHold.release(event.data().holdId())));
    }

    private static EventOutcome released(Optional<CellDecision> decision) {
        return decision.map(made -> switch (made) {
                    case CellDecision.Changed _ -> EventOutcome.applied();
                    case CellDecision.Ignored _ -> EventOutcome.ignored("the hold was already released");
                    case CellDecision.Denied() -> EventOutcome.ignored("the cell is occupied, or the hold has ended");
                })
                .orElseGet(() -> EventOutcome.early("the hold request has not arrived yet"));
    }

    @Bean
    DeadlineHandler cellHoldEnds(ChangeCellHold changeCellHold) {
        return new DeadlineHandler() {
            @Override
            public String kind() {
                return ChangeCellHold.END;
            }

            @Override
            public void on(String id, Instant now) {
                changeCellHold.end(UUID.fromString(id));
            }
        };
    }
}
