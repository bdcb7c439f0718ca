package io.yike.recycling.custody;

import io.yike.kit.id.Ids;
import io.yike.recycling.custody.domain.CustodyEntry;
import io.yike.recycling.custody.domain.CustodyEntry.Goods;
import io.yike.recycling.custody.domain.CustodyEntry.Parent;
import io.yike.recycling.custody.domain.Holder;
import io.yike.recycling.custody.domain.WasteStream;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Records hand-overs of material in the transaction in which they happen.
@Component
public class RecordCustody {

    private final Custody custody;
    private final Ids ids;
    private final Clock clock;

    RecordCustody(Custody custody, Ids ids, Clock clock) {
        this.custody = custody;
        this.ids = ids;
        this.clock = clock;
    }

    /// Starts a chain of custody with goods from a resident or a bin.
    @Transactional
    public void begin(Holder giver, Holder taker, Goods goods, Coordinate place, Instant at) {
        write(giver, taker, goods, place, at, List.of());
    }

    /// Returns the entries of one visit that a correction would reverse.
    ///
    /// @param at when the crew finished the stop
    /// @param until the time before which all entries of the stop were written
    public List<CustodyEntry> entriesOfVisit(
            Holder giver, @Nullable UUID pickupId, UUID crewId, Instant at, Instant until) {
        return custody.listOfVisit(giver, pickupId, crewId, at, until);
    }

    /// Whether the holder's stock allows replacing the wrong entries with the right goods. It is locked until the
    /// transaction ends.
    public boolean canReplace(Holder holder, List<CustodyEntry> wrong, List<Goods> right) {
        Map<WasteStream, Long> stock = custody.stockLocked(holder);
        right.forEach(goods -> stock.merge(goods.stream(), goods.acceptedGrams(), Long::sum));
        wrong.forEach(entry -> stock.merge(entry.stream(), -entry.acceptedGrams(), Long::sum));
        return stock.values().stream().allMatch(grams -> grams >= 0);
    }

    /// Reverses a wrong entry, by returning its goods from their present holder to their origin. The reversal has the
    /// entry's time, so that the figures of that day are corrected.
    public void reverse(CustodyEntry wrong, Holder holder, String reason) {
        write(
                holder,
                wrong.giver(),
                new Goods(
                        wrong.stream(),
                        wrong.item(),
                        wrong.pickupId(),
                        wrong.acceptedGrams(),
                        wrong.refusedGrams(),
                        reason,
                        null),
                wrong.place(),
                wrong.at(),
                List.of(new Parent(wrong.id(), wrong.hash())));
    }

    /// Returns the waste streams that a holder has.
    public Set<WasteStream> streamsOf(Holder holder) {
        return custody.stockLocked(holder).keySet();
    }

    /// Records that a holder hands over all it has.
    public void passOnAll(Holder giver, Holder taker, Coordinate place, Instant at) {
        custody.stockLocked(giver)
                .forEach((stream, grams) -> write(
                        giver,
                        taker,
                        new Goods(stream, null, null, grams, 0, null, null),
                        place,
                        at,
                        custody.listStockOrigins(giver, stream)));
    }

    /// The part of a waste stream that the plant refused.
    public record RefusedGoods(long grams, String reason) {}

    /// Records that a crew empties its vehicle at a plant. Refused goods go to the crew's depot.
    ///
    /// @return a waste stream whose refused weight exceeds the load, in which case nothing is recorded
    @Transactional
    public Optional<WasteStream> unload(
            Holder crew,
            Holder plant,
            Coordinate place,
            Coordinate depot,
            Map<WasteStream, RefusedGoods> refused,
            @Nullable String proof,
            Instant at) {
        Map<WasteStream, Long> loaded = custody.stockLocked(crew);
        Optional<WasteStream> overRefusedStream = refused.entrySet().stream()
                .filter(one -> one.getValue().grams() > loaded.getOrDefault(one.getKey(), 0L))
                .map(Map.Entry::getKey)
                .findFirst();
        if (overRefusedStream.isPresent()) {
            return overRefusedStream;
        }
        loaded.forEach((stream, grams) -> {
            RefusedGoods refusedGoods = refused.get(stream);
            long refusedGrams = refusedGoods == null ? 0 : refusedGoods.grams();
            String reason = refusedGoods == null ? null : refusedGoods.reason();
            List<Parent> parents = custody.listStockOrigins(crew, stream);
            write(
                    crew,
                    plant,
                    new Goods(stream, null, null, grams - refusedGrams, refusedGrams, reason, proof),
                    place,
                    at,
                    parents);
            if (refusedGrams > 0) {
                Holder depotHolder = new Holder(Holder.Kind.DEPOT, crew.id());
                write(
                        crew,
                        depotHolder,
                        new Goods(stream, null, null, refusedGrams, 0, reason, proof),
                        depot,
                        at,
                        parents);
            }
        });
        return Optional.empty();
    }

    /// Records a hand-over from the giver's stock.
    ///
    /// @return empty if the stock is too low
    @Transactional
    public Optional<CustodyEntry> passOn(Holder giver, Holder taker, Goods goods, Coordinate place) {
        long stock = custody.stockLocked(giver).getOrDefault(goods.stream(), 0L);
        if (stock < goods.acceptedGrams() + goods.refusedGrams()) {
            return Optional.empty();
        }
        return Optional.of(
                write(giver, taker, goods, place, clock.instant(), custody.listStockOrigins(giver, goods.stream())));
    }

    private CustodyEntry write(
            Holder giver, Holder taker, Goods goods, Coordinate place, Instant at, List<Parent> parents) {
        CustodyEntry entry = CustodyEntry.of(ids.next(), giver, taker, goods, place, at, parents);
        custody.add(entry);
        return entry;
    }
}
