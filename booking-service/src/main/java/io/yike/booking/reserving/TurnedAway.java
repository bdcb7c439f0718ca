package io.yike.booking.reserving;

import io.yike.booking.keeping.domain.Kind;
import io.yike.contracts.event.BookingTurnedAway;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import io.yike.kit.loop.BatchedCounter;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Counts who found everything taken, and tells the city once a minute. A refused booking is undone with its
/// transaction, so the count is kept here until then.
@Component
class TurnedAway extends BatchedCounter<TurnedAway.Wish, Integer> {

    private final Outbox outbox;
    private final TransactionTemplate transactions;
    private final Ids ids;
    private final Clock clock;

    TurnedAway(Outbox outbox, TransactionTemplate transactions, Ids ids, Clock clock) {
        super("turned-away", Integer::sum);
        this.outbox = outbox;
        this.transactions = transactions;
        this.ids = ids;
        this.clock = clock;
    }

    record Wish(UUID facilityId, Kind kind, Instant hour) {}

    void count(UUID facilityId, Kind kind) {
        count(new Wish(facilityId, kind, clock.instant().truncatedTo(ChronoUnit.HOURS)), 1);
    }

    @Override
    protected void tell(Map<Wish, Integer> cases) {
        transactions.executeWithoutResult(_ -> cases.forEach(this::tell));
    }

    private void tell(Wish wish, int cases) {
        UUID demandId = ids.next();
        outbox.append(new OutgoingEvent(
                BookingTurnedAway.TYPE,
                demandId.toString(),
                1,
                new BookingTurnedAway(
                        demandId,
                        wish.facilityId(),
                        wish.kind() == Kind.ROOM ? BookingTurnedAway.Kind.ROOM : BookingTurnedAway.Kind.ITEM,
                        wish.hour(),
                        cases)));
    }
}
