package io.yike.order.regulars;

import io.yike.order.rounds.domain.RoundTerms;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What a regular of a canteen orders each week. It is the store's record, and its orders are entered orders.
///
/// @param memberId the membership, because a card can be replaced; null for a regular who pays the full price
public record StandingOrder(
        UUID id, UUID storeId, @Nullable UUID memberId, Terms terms, Instant createdAt, long version) {

    /// What the store can change.
    ///
    /// @param meal the title of the meals that it applies to; null for any
    /// @param lines the quantities by SKU
    /// @param pickupPointId null for the meals at the store
    /// @param door null if the regular collects the meal
    public record Terms(
            String name,
            @Nullable String meal,
            List<DayOfWeek> weekdays,
            Map<String, Integer> lines,
            @Nullable UUID pickupPointId,
            @Nullable Door door,
            @Nullable Pause pause) {

        public Terms {
            weekdays = List.copyOf(weekdays);
            lines = Map.copyOf(lines);
        }

        @Override
        public String toString() {
            return "Terms[…]";
        }
    }

    /// Where a meal is delivered.
    ///
    /// @param fee null for the usual fee
    public record Door(
            Coordinate point,
            String address,
            String phone,
            @Nullable String note,
            @Nullable Money fee) {

        @Override
        public String toString() {
            return "Door[…]";
        }
    }

    /// Both days are included.
    ///
    /// @param until null until the pause is removed
    public record Pause(LocalDate from, @Nullable LocalDate until) {

        boolean covers(LocalDate day) {
            return !day.isBefore(from) && (until == null || !day.isAfter(until));
        }
    }

    /// Whether it wants an order in this round, which is on that day.
    public boolean matches(RoundTerms round, LocalDate day) {
        Pause pause = terms.pause();
        return round.meal() != null
                && terms.weekdays().contains(day.getDayOfWeek())
                && (pause == null || !pause.covers(day))
                && (terms.meal() == null || terms.meal().equals(round.title()))
                && Objects.equals(terms.pickupPointId(), round.pickupPointId())
                && (terms.meal() != null
                        || terms.lines().keySet().stream()
                                .allMatch(sku -> round.findItem(sku).isPresent()));
    }

    /// Whether both would place the same order in a meal that they match.
    boolean ordersAlike(StandingOrder other) {
        return Objects.equals(memberId, other.memberId)
                && terms.name().equals(other.terms.name())
                && terms.lines().equals(other.terms.lines())
                && Objects.equals(terms.door(), other.terms.door());
    }
}
