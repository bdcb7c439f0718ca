package io.yike.order.regulars;

import io.yike.kit.id.Ids;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.order.OrderSettings;
import io.yike.order.ordering.CancelOrder;
import io.yike.order.ordering.OrderDraft;
import io.yike.order.ordering.OrderOption;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.CancelReason;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.programmes.MemberListener;
import io.yike.order.rounds.Rounds;
import io.yike.order.rounds.domain.JoinRefusal;
import io.yike.order.rounds.domain.Round;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Keeps standing orders and their orders in step. A standing order is locked before any order or round.
@Component
public class Regulars implements MemberListener {

    private final StandingOrders standingOrders;
    private final Rounds rounds;
    private final CancelOrder cancelOrder;
    private final Ids ids;
    private final Clock clock;
    private final ZoneId zone;

    Regulars(
            StandingOrders standingOrders,
            Rounds rounds,
            CancelOrder cancelOrder,
            Ids ids,
            Clock clock,
            OrderSettings settings) {
        this.standingOrders = standingOrders;
        this.rounds = rounds;
        this.cancelOrder = cancelOrder;
        this.ids = ids;
        this.clock = clock;
        this.zone = settings.zone();
    }

    /// A meal that a standing order has an order in, or wants one in.
    ///
    /// @param orderId null if the order is missing
    public record Booking(
            StandingOrder standing, Round meal, @Nullable UUID orderId) {}

    /// Returns a store's meals since yesterday that have not failed, earliest first.
    public List<Round> mealsOf(UUID storeId) {
        Instant since = LocalDate.ofInstant(clock.instant(), zone)
                .minusDays(1)
                .atStartOfDay(zone)
                .toInstant();
        return rounds
                .list(
                        new Rounds.Filter(storeId, null, null, true, null, since, null),
                        null,
                        Integer.MAX_VALUE,
                        clock.instant())
                .stream()
                .filter(meal -> !meal.state().hasFailed())
                .sorted(Comparator.comparing(meal -> meal.terms().window().start()))
                .toList();
    }

    /// Returns the bookings of these standing orders. Each has at most one meal a day, so that sets which are served
    /// twice a day are not ordered twice.
    ///
    /// @param meals earliest first
    public List<Booking> bookings(List<StandingOrder> all, List<Round> meals) {
        Map<List<UUID>, UUID> orderIds =
                standingOrders
                        .links(
                                all.stream().map(StandingOrder::id).toList(),
                                meals.stream().map(Round::id).toList())
                        .stream()
                        .collect(Collectors.toMap(
                                link -> List.of(link.standingOrderId(), link.roundId()), StandingOrders.Link::orderId));
        Collection<List<Round>> days = meals.stream()
                .collect(Collectors.groupingBy(this::dayOf, TreeMap::new, Collectors.toList()))
                .values();
        return all.stream()
                .flatMap(standing -> days.stream().flatMap(ofDay -> {
                    List<Booking> candidates = ofDay.stream()
                            .map(meal -> new Booking(standing, meal, orderIds.get(List.of(standing.id(), meal.id()))))
                            .toList();
                    return candidates.stream()
                            .filter(booking -> booking.orderId() != null)
                            .findFirst()
                            .or(() -> candidates.stream()
                                    .filter(booking -> isWanted(standing, booking.meal()))
                                    .findFirst())
                            .stream();
                }))
                .toList();
    }

    /// A meal that had closed before the standing order existed is not missing.
    private boolean isWanted(StandingOrder standing, Round meal) {
        return standing.matches(meal.terms(), dayOf(meal))
                && !meal.isOver(clock.instant())
                && standing.createdAt().isBefore(meal.terms().closesAt());
    }

    public UUID create(UUID storeId, @Nullable UUID memberId, StandingOrder.Terms terms) {
        var standing = new StandingOrder(ids.next(), storeId, memberId, terms, clock.instant(), 1);
        standingOrders.save(standing, usedAt(terms));
        return standing.id();
    }

    /// Saves new terms, and cancels the orders in open meals that no longer fit. Terms that are saved already, as after
    /// a retry, are not stale.
    @Transactional
    public void edit(UUID id, @Nullable UUID memberId, StandingOrder.Terms terms, LongPredicate wasRead) {
        StandingOrder before = lock(id);
        if (terms.equals(before.terms()) && Objects.equals(memberId, before.memberId())) {
            return;
        }
        if (!wasRead.test(before.version())) {
            throw new ProblemException(Problem.stale("standing order"));
        }
        var after = new StandingOrder(id, before.storeId(), memberId, terms, before.createdAt(), before.version() + 1);
        standingOrders.save(after, usedAt(terms));
        cancelOpenOrders(before, meal -> !after.ordersAlike(before) || !after.matches(meal.terms(), dayOf(meal)));
    }

    @Transactional
    public void remove(UUID id) {
        cancelOpenOrders(lock(id), _ -> true);
        standingOrders.delete(id);
    }

    /// Makes a skipped meal missing again, unless it has closed.
    public void resume(UUID id, UUID roundId) {
        if (rounds.find(roundId).orElseThrow().joinRefusal(clock.instant()) != JoinRefusal.ROUND_CLOSED) {
            standingOrders.unlinkCancelled(id, roundId);
        }
    }

    /// The office pays for no further meal of a removed member. The store then sees those orders as refused.
    @Override
    public void beforeRemoval(List<UUID> memberIds) {
        standingOrders.lockOfMembers(memberIds).forEach(standing -> cancelOpenOrders(standing, _ -> true));
    }

    /// An order that is cancelled already keeps its link, because its day was skipped.
    private void cancelOpenOrders(StandingOrder standing, Predicate<Round> isOutdated) {
        for (Booking booking : bookings(List.of(standing), mealsOf(standing.storeId()))) {
            UUID orderId = booking.orderId();
            if (orderId != null
                    && booking.meal().joinRefusal(clock.instant()) != JoinRefusal.ROUND_CLOSED
                    && isOutdated.test(booking.meal())
                    && cancelOrder
                                    .cancel(
                                            orderId,
                                            CancelReason.CHANGED_MIND,
                                            Fault.STORE,
                                            Actor.store(standing.storeId()),
                                            0)
                                    .orElseThrow()
                            instanceof Decision.Changed) {
                standingOrders.unlink(
                        new StandingOrders.Link(standing.id(), booking.meal().id(), orderId));
            }
        }
    }

    /// Returns the option that makes a new order the missing one of this booking.
    ///
    /// @param meals those from which the booking was made
    /// @param needsSubsidy whether to refuse the order if it gets no subsidy
    public OrderOption option(Booking missing, List<Round> meals, boolean needsSubsidy) {
        return new OrderOption() {
            @Override
            public OrderDraft adjust(OrderDraft draft, Instant now) {
                StandingOrder locked =
                        standingOrders.findLocked(missing.standing().id()).orElseThrow(Outdated::new);
                if (!bookings(List.of(locked), meals).contains(missing)) {
                    throw new Outdated();
                }
                return draft;
            }

            @Override
            public void store(Order order, Instant now) {
                Money subsidy = order.discount();
                if (needsSubsidy && (subsidy == null || subsidy.isZero())) {
                    throw Wire.refused("subsidy_used", "The member's subsidy for that day is used", null);
                }
                standingOrders.link(
                        new StandingOrders.Link(
                                missing.standing().id(), missing.meal().id(), order.id()),
                        now);
            }
        };
    }

    /// Another request has placed the missing order, or has changed or removed its standing order.
    public static final class Outdated extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }

    private StandingOrder lock(UUID id) {
        return standingOrders.findLocked(id).orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// A pause with an end keeps the standing order until then.
    private Instant usedAt(StandingOrder.Terms terms) {
        return Optional.ofNullable(terms.pause())
                .map(StandingOrder.Pause::until)
                .map(day -> day.atStartOfDay(zone).toInstant())
                .filter(clock.instant()::isBefore)
                .orElseGet(clock::instant);
    }

    private LocalDate dayOf(Round meal) {
        return LocalDate.ofInstant(meal.terms().window().start(), zone);
    }
}
