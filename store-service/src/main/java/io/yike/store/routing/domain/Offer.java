package io.yike.store.routing.domain;

import io.yike.payments.Money;
import io.yike.store.inventory.domain.Load;
import io.yike.store.ranking.RankingRequest.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An order offered to a store, with the outcome.
///
/// @param packed the lines that the store packs; null until it accepts
/// @param reason why the offer was declined, withdrawn or released
/// @param expiresAt null for a counter order, which needs no response
/// @param readyAt the expected time, or the actual time once the bag is ready; null until accepted
/// @param promiseAt the arrival time that is promised to the buyer
/// @param number null until it is accepted, and for offers of earlier releases
public record Offer(
        UUID id,
        UUID orderId,
        UUID storeId,
        OfferTerms terms,
        State state,
        boolean automatic,
        @Nullable List<PackedLine> packed,
        @Nullable String reason,
        @Nullable Instant expiresAt,
        @Nullable Instant answeredAt,
        @Nullable Instant readyAt,
        Instant promiseAt,
        @Nullable OrderNumber number) {

    public Offer {
        packed = packed == null ? null : List.copyOf(packed);
    }

    public enum State {
        OPEN,
        ACCEPTED,
        READY,
        COMPLETED,
        DECLINED,
        EXPIRED,
        WITHDRAWN,
        RELEASED
    }

    /// Whether the store's time to respond has expired.
    public boolean hasExpired(Instant now) {
        return expiresAt != null && !now.isBefore(expiresAt);
    }

    /// Whether an owner may read the offer. An order that is in progress passes to the new owner until it ends.
    ///
    /// @param historyStart when the owner got the store; read only for an offer that has ended
    public boolean isVisibleFrom(Supplier<Instant> historyStart) {
        return state == State.OPEN
                || state == State.ACCEPTED
                || state == State.READY
                || !terms.offeredAt().isBefore(historyStart.get());
    }

    public boolean endedUnaccepted() {
        return state == State.DECLINED || state == State.EXPIRED || state == State.WITHDRAWN;
    }

    /// Returns the lines as they are packed if the store changes nothing.
    public List<PackedLine> asOffered() {
        return terms.lines().stream()
                .map(line -> PackedLine.of(line, line.reserved()))
                .toList();
    }

    public List<PackedLine> packedOrAsOffered() {
        return packed == null ? asOffered() : packed;
    }

    /// Returns the pieces or grams that the bag takes from the stock, by SKU.
    public SortedMap<String, Integer> stock() {
        return new Packing.Packed(packedOrAsOffered()).pieces();
    }

    /// Returns the SKUs that the bag holds for these lines, with their substitutes.
    public List<String> skusOf(List<Integer> lineNumbers) {
        return packedOrAsOffered().stream()
                .filter(line -> line.quantity() > 0 && lineNumbers.contains(line.line()))
                .map(PackedLine::sku)
                .filter(sku -> !sku.equals(OfferedLine.NO_ITEM))
                .distinct()
                .toList();
    }

    /// Returns the SKU or barcode by which the order names the item of a line.
    public String orderedAs(int line) {
        return terms.lines().stream()
                .filter(offered -> offered.line() == line)
                .findFirst()
                .orElseThrow()
                .orderedAs();
    }

    /// Returns the total of the packed lines at the store's own prices.
    public Money storeTotal() {
        Money total = Money.zero(terms.lines().getFirst().storeUnitPrice().currency());
        for (PackedLine line : packedOrAsOffered()) {
            total = total.plus(line.total());
        }
        return total;
    }

    /// Returns the bag's weight, volume and transport needs.
    public Load load() {
        return packedOrAsOffered().stream().map(PackedLine::totalLoad).reduce(Load.UNKNOWN, Load::plus);
    }

    /// Returns the accepted offer. Its promise is computed from the store's preparation time, but is never before the
    /// start of the window.
    public Offer accepted(
            List<PackedLine> lines,
            Duration preparation,
            boolean isAutomatic,
            @Nullable Window window,
            OrderNumber orderNumber,
            Instant now) {
        Instant ready = now.plus(preparation);
        Instant courier = terms.offeredAt().plusSeconds(terms.courierSeconds());
        Instant promise = (ready.isAfter(courier) ? ready : courier).plusSeconds(terms.travelSeconds());
        Instant promised = window != null && promise.isBefore(window.start()) ? window.start() : promise;
        return copy(next -> {
            next.state = State.ACCEPTED;
            next.automatic = isAutomatic;
            next.packed = lines;
            next.reason = null;
            next.answeredAt = now;
            next.readyAt = ready;
            next.promiseAt = promised;
            next.number = orderNumber;
        });
    }

    /// Returns a copy of an accepted offer with changed contents.
    public Offer repacked(List<PackedLine> changed) {
        return copy(next -> next.packed = changed);
    }

    public Offer extendedTo(Instant until) {
        return copy(next -> next.expiresAt = until);
    }

    public Offer ready(Instant now) {
        return copy(next -> {
            next.state = State.READY;
            next.reason = null;
            next.readyAt = now;
        });
    }

    /// Returns the offer in a final state, whether or not it was accepted before.
    public Offer ended(State end, @Nullable String endReason, Instant now) {
        return copy(next -> {
            next.state = end;
            next.reason = endReason;
            next.answeredAt = answeredAt == null ? now : answeredAt;
        });
    }

    /// The components that can change, with their current values.
    private final class Draft {
        State state = Offer.this.state;
        boolean automatic = Offer.this.automatic;

        @Nullable List<PackedLine> packed = Offer.this.packed;

        @Nullable String reason = Offer.this.reason;

        @Nullable Instant expiresAt = Offer.this.expiresAt;

        @Nullable Instant answeredAt = Offer.this.answeredAt;

        @Nullable Instant readyAt = Offer.this.readyAt;

        Instant promiseAt = Offer.this.promiseAt;

        @Nullable OrderNumber number = Offer.this.number;
    }

    private Offer copy(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new Offer(
                id,
                orderId,
                storeId,
                terms,
                next.state,
                next.automatic,
                next.packed,
                next.reason,
                next.expiresAt,
                next.answeredAt,
                next.readyAt,
                next.promiseAt,
                next.number);
    }
}
