package io.yike.store.demand;

import static io.yike.kit.wire.WireValues.word;

import io.yike.contracts.event.StoreDemandUnmet;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import io.yike.kit.loop.BatchedCounter;
import io.yike.kit.wire.WireValues;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.NobodyLeft;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Tells the city what nobody could bring, without the order, the person and the door: an order in the transaction that
/// ends its search, and quotes that were refused alike once a minute together.
@Component
public class TellDemand extends BatchedCounter<TellDemand.Kind, TellDemand.Sum> {

    /// Of latitude and longitude, in cells of 0.0025°.
    private static final double CELLS_PER_DEGREE = 400;

    private final StoreIndex index;
    private final Outbox outbox;
    private final TransactionTemplate transactions;
    private final Ids ids;
    private final Clock clock;

    TellDemand(StoreIndex index, Outbox outbox, TransactionTemplate transactions, Ids ids, Clock clock) {
        super("tell-demand", Sum::plus);
        this.index = index;
        this.outbox = outbox;
        this.transactions = transactions;
        this.ids = ids;
        this.clock = clock;
    }

    /// What makes cases alike.
    record Kind(int row, int column, Instant hour, NobodyLeft reason, List<String> capabilities) {}

    record Sum(int cases, long pieces) {

        Sum plus(Sum other) {
            return new Sum(cases + other.cases, pieces + other.pieces);
        }
    }

    /// An order that no store filled, in the running transaction.
    public void ordered(NobodyLeft reason, Coordinate destination, SortedMap<String, Integer> pieces) {
        tell(kind(reason, destination, pieces), new Sum(1, total(pieces)), true);
    }

    /// A quote that was refused.
    public void asked(NobodyLeft reason, Coordinate destination, SortedMap<String, Integer> pieces) {
        count(kind(reason, destination, pieces), new Sum(1, total(pieces)));
    }

    @Override
    protected void tell(Map<Kind, Sum> cases) {
        transactions.executeWithoutResult(_ -> cases.forEach((kind, sum) -> tell(kind, sum, false)));
    }

    private Kind kind(NobodyLeft reason, Coordinate destination, SortedMap<String, Integer> pieces) {
        return new Kind(
                (int) Math.floor(destination.latitude() * CELLS_PER_DEGREE),
                (int) Math.floor(destination.longitude() * CELLS_PER_DEGREE),
                clock.instant().truncatedTo(ChronoUnit.HOURS),
                reason,
                index.map().capabilitiesFor(pieces.keySet()).stream()
                        .map(WireValues::word)
                        .toList());
    }

    private static long total(SortedMap<String, Integer> pieces) {
        return pieces.values().stream().mapToLong(Integer::intValue).sum();
    }

    private void tell(Kind kind, Sum sum, boolean isOrder) {
        UUID demandId = ids.next();
        outbox.append(new OutgoingEvent(
                StoreDemandUnmet.TYPE,
                demandId.toString(),
                1,
                new StoreDemandUnmet(
                        demandId,
                        kind.row(),
                        kind.column(),
                        kind.hour(),
                        word(kind.reason()),
                        kind.capabilities(),
                        sum.cases(),
                        (int) Math.min(Integer.MAX_VALUE, sum.pieces()),
                        isOrder)));
    }
}
