package io.yike.dispatch.offering;

import io.micrometer.core.instrument.MeterRegistry;
import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.assignment.AssignmentInput;
import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;
import io.yike.dispatch.assignment.AssignmentInput.Stop;
import io.yike.dispatch.assignment.AssignmentInput.WaitingDelivery;
import io.yike.dispatch.assignment.AssignmentPolicy;
import io.yike.dispatch.assignment.Goods;
import io.yike.dispatch.assignment.Plan;
import io.yike.dispatch.assignment.Plan.Match;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.Deliveries.Origin;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.Load;
import io.yike.dispatch.offering.domain.CourierOffer;
import io.yike.dispatch.trips.TripStep;
import io.yike.kit.compute.LongComputation;
import io.yike.travel.TravelTimes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Plans the waiting deliveries in batches: loads deliveries and couriers, runs the assignment policy, and makes the
/// planned offers.
///
/// Every round plans the most urgent batch. It then pages through the other deliveries, with the couriers that are
/// left, so that deliveries without a courier do not hold up other districts.
///
/// Nothing is locked while travel times are looked up and the plan is made. Two instances may plan the same batch at
/// the same time, because the [PlanningLease] only saves work. [MakeOffer] checks each offer again under locks.
@Component
public class PlanBatch {

    private static final LongComputation PLANNING = new LongComputation("courier-plan");

    /// A small number, because the couriers' own requests wait for the locks of that transaction.
    private static final int OFFERS_PER_TRANSACTION = 10;
    private static final int MAX_TRIPS_LOOKED_UP = 20;

    /// The stores of this period's orders, up to `MAX_RECENT_ORDERS` of them, predict where the next orders will come
    /// from.
    static final Duration RECENT_PERIOD = Duration.ofHours(1);

    static final int MAX_RECENT_ORDERS = 300;

    /// The weight of the waiting time for urgent goods, such as medicine.
    private static final int URGENT_WEIGHT = 5;

    /// A cap on a bag's grams or millilitres, which is more than any vehicle holds.
    private static final long MAX_LOAD = 100_000_000;

    private final OfferUnplanned offerUnplanned;
    private final PlanningLease lease;
    private final CourierOffers offers;
    private final Deliveries deliveries;
    private final ListCourierCandidates listCandidates;
    private final TravelTimes travelTimes;
    private final AssignmentPolicy policy;
    private final MakeOffer makeOffer;
    private final IdleCouriers idleCouriers;
    private final DispatchSettings settings;
    private final Clock clock;
    private final MeterRegistry meters;

    /// The previous round's routes. They are only a starting point: after a restart, planning starts from scratch.
    private volatile List<Plan.Route> previousRoutes = List.of();

    /// Where the last round stopped paging; null if it reached the end.
    private volatile @Nullable Delivery lastPagedDelivery;

    PlanBatch(
            OfferUnplanned offerUnplanned,
            PlanningLease lease,
            CourierOffers offers,
            Deliveries deliveries,
            ListCourierCandidates listCandidates,
            TravelTimes travelTimes,
            AssignmentPolicy policy,
            MakeOffer makeOffer,
            IdleCouriers idleCouriers,
            DispatchSettings settings,
            Clock clock,
            MeterRegistry meters) {
        this.offerUnplanned = offerUnplanned;
        this.lease = lease;
        this.offers = offers;
        this.deliveries = deliveries;
        this.listCandidates = listCandidates;
        this.travelTimes = travelTimes;
        this.policy = policy;
        this.makeOffer = makeOffer;
        this.idleCouriers = idleCouriers;
        this.settings = settings;
        this.clock = clock;
        this.meters = meters;
    }

    /// Runs one round of assignment batches, and returns the number of offers made.
    ///
    /// @param timeLimit the time after which paging through the less urgent deliveries stops; the next round
    ///     resumes it
    public int plan(Duration timeLimit) {
        long deadline = System.nanoTime() + timeLimit.toNanos();
        Instant now = clock.instant();
        List<Delivery> urgent = listWaiting(now, null);
        if (urgent.size() < settings.assignment().batch()) {
            lastPagedDelivery = null;
        }
        if (urgent.isEmpty() || !lease.acquire(now, now.plus(leaseTime()))) {
            return 0;
        }
        List<CourierCandidate> candidates = listCandidates.list(now);
        if (candidates.isEmpty()) {
            return offerUnplanned(urgent, List.of(), now);
        }
        Round round = new Round(now, candidates);
        round.plan(urgent);
        if (urgent.size() == settings.assignment().batch()) {
            planOthers(round, urgent, deadline);
        }
        previousRoutes = List.copyOf(round.routes);
        return round.offersMade + offerUnplanned(urgent, round.routes, now);
    }

    /// Covers the pause between two rounds, and twice a round's time limit. If the holder dies, no courier gets an
    /// offer until the lease expires.
    private Duration leaseTime() {
        return settings.assignment().every().multipliedBy(5).dividedBy(3);
    }

    private int offerUnplanned(List<Delivery> urgent, List<Plan.Route> routes, Instant now) {
        int made = offerUnplanned.offer(urgent, routes, now);
        meters.counter("yike.dispatch.offers").increment(made);
        return made;
    }

    private void planOthers(Round round, List<Delivery> urgent, long deadline) {
        Set<UUID> planned = urgent.stream().map(Delivery::id).collect(Collectors.toSet());
        Delivery after = Objects.requireNonNullElse(lastPagedDelivery, urgent.getLast());
        while (after != null && round.hasOfferableCourier()) {
            List<Delivery> page = listWaiting(round.now, after);
            round.plan(
                    page.stream().filter(each -> !planned.contains(each.id())).toList());
            after = page.size() < settings.assignment().batch() ? null : page.getLast();
            if (System.nanoTime() - deadline >= 0) {
                break;
            }
        }
        // If no courier is free, restart paging, so that the next free couriers get the more urgent
        // deliveries.
        lastPagedDelivery = round.hasOfferableCourier() ? after : null;
    }

    private List<Delivery> listWaiting(Instant now, @Nullable Delivery after) {
        return deliveries.listWaiting(
                now.plus(settings.assignment().horizon()),
                after,
                settings.assignment().batch());
    }

    /// The couriers and recent orders, loaded once for all batches of a round.
    private final class Round {

        private final Instant now;
        private final List<CourierCandidate> candidates;
        private final List<Origin> origins;
        private final List<Plan.Route> routes = new ArrayList<>();
        private int offersMade;

        Round(Instant now, List<CourierCandidate> candidates) {
            this.now = now;
            this.candidates = new ArrayList<>(candidates);
            this.origins = deliveries.listOrigins(now.minus(RECENT_PERIOD), MAX_RECENT_ORDERS);
        }

        boolean hasOfferableCourier() {
            return candidates.stream().anyMatch(CourierCandidate::offerable);
        }

        /// Plans one batch and makes its offers. A courier who gets a route is left out of the later, less
        /// urgent batches.
        void plan(List<Delivery> batch) {
            if (batch.isEmpty()) {
                return;
            }
            Plan plan = PLANNING.run(() -> planBatch(now, batch, candidates, origins));
            routes.addAll(plan.routes());
            Set<UUID> plannedCourierIds =
                    plan.routes().stream().map(Plan.Route::courierId).collect(Collectors.toSet());
            candidates.removeIf(candidate -> plannedCourierIds.contains(candidate.id()));
            List<Match> matches = plan.matches();
            for (int from = 0; from < matches.size(); from += OFFERS_PER_TRANSACTION) {
                List<CourierOffer> made = makeOffer.makeAll(
                        matches.subList(from, Math.min(matches.size(), from + OFFERS_PER_TRANSACTION)));
                made.forEach(offer -> idleCouriers.wake(offer.courierId()));
                meters.counter("yike.dispatch.offers").increment(made.size());
                offersMade += made.size();
            }
        }
    }

    /// Plans one batch. With an external routing engine, it then requests the travel times within the bundled trips and
    /// plans again, because a stop that seems on the way by straight line may lie across a river.
    private Plan planBatch(
            Instant now, List<Delivery> waiting, List<CourierCandidate> candidates, List<Origin> origins) {
        BatchTravelTimes times = new BatchTravelTimes(travelTimes, settings.vehicles());
        List<Integer> stores =
                origins.stream().map(origin -> times.number(origin.place())).toList();
        if (times.needsPrefetch()) {
            candidates.stream()
                    .collect(Collectors.groupingBy(candidate -> BatchTravelTimes.mode(candidate.courier())))
                    .forEach((mode, sameModeCouriers) ->
                            PrefetchTravelTimes.prefetch(times, mode, waiting, sameModeCouriers));
        }
        AssignmentInput input = input(now, waiting, candidates, stores, times);
        Plan plan = policy.plan(input);
        if (!times.needsPrefetch()
                || plan.matches().stream().allMatch(match -> match.others().isEmpty())) {
            return plan;
        }
        plan.matches().stream()
                .filter(match -> !match.others().isEmpty())
                .limit(MAX_TRIPS_LOOKED_UP)
                .forEach(match -> {
                    List<Integer> places = placesOf(match, input);
                    candidates.stream()
                            .filter(candidate -> candidate.id().equals(match.courierId()))
                            .forEach(candidate ->
                                    times.fetchTable(places, places, BatchTravelTimes.mode(candidate.courier())));
                });
        return policy.plan(input);
    }

    private static List<Integer> placesOf(Match match, AssignmentInput input) {
        Set<Integer> places = new LinkedHashSet<>();
        input.couriers().stream()
                .filter(courier -> courier.id().equals(match.courierId()))
                .forEach(courier -> {
                    places.add(courier.place());
                    courier.trip().forEach(stop -> places.add(stop.place()));
                });
        input.deliveries().stream()
                .filter(delivery -> delivery.id().equals(match.deliveryId()))
                .forEach(delivery -> {
                    places.add(delivery.pickup());
                    places.add(delivery.dropoff());
                });
        return List.copyOf(places);
    }

    private AssignmentInput input(
            Instant now,
            List<Delivery> waiting,
            List<CourierCandidate> candidates,
            List<Integer> stores,
            BatchTravelTimes times) {
        Set<UUID> ids = waiting.stream().map(Delivery::id).collect(Collectors.toSet());
        Map<UUID, Set<UUID>> refused =
                offers.refusedSince(ids, now.minus(settings.offers().askAgainAfter()));
        List<WaitingDelivery> waitingDeliveries = waiting.stream()
                .map(delivery -> new WaitingDelivery(
                        delivery.id(),
                        times.number(delivery.order().pickup()),
                        times.number(delivery.order().dropoff()),
                        earliestPickup(delivery, times),
                        delivery.order().promiseAt(),
                        refused.getOrDefault(delivery.id(), Set.of()),
                        goods(delivery)))
                .toList();
        List<AvailableCourier> available = candidates.stream()
                .map(candidate -> new AvailableCourier(
                        candidate.id(),
                        times.number(candidate.place()),
                        now,
                        candidate.offerable(),
                        candidate.room(),
                        candidate.trip().steps().stream()
                                .map(step -> stop(step, times))
                                .toList(),
                        times.vehicle(candidate.courier()),
                        candidate.courier().shiftEndsAt(),
                        candidate.busy(),
                        candidate.idle()))
                .toList();
        return new AssignmentInput(now, waitingDeliveries, available, times, stores, previousRoutes);
    }

    private static Goods goods(Delivery delivery) {
        Load load = delivery.order().load();
        return new Goods(
                (int) Math.min(load.millilitres(), MAX_LOAD),
                (int) Math.min(load.grams(), MAX_LOAD),
                load.cold(),
                load.urgent() ? URGENT_WEIGHT : 1);
    }

    private static Stop stop(TripStep step, BatchTravelTimes times) {
        Delivery delivery = step.delivery();
        int place = times.number(step.place());
        return switch (step.kind()) {
            case PICKUP -> new Stop.Pickup(delivery.id(), place, earliestPickup(delivery, times));
            case DROPOFF ->
                new Stop.Dropoff(delivery.id(), place, delivery.order().promiseAt(), goods(delivery));
            case BRING_BACK ->
                throw new IllegalStateException("A courier who is returning a bag must not be part of a batch");
        };
    }

    /// Returns the earliest time at which the bag may leave the store: it must be ready, and must not arrive before its
    /// time window.
    private static Instant earliestPickup(Delivery delivery, BatchTravelTimes times) {
        Instant readyAt = delivery.bag().readyAt();
        Instant notBefore = delivery.order().notBefore();
        if (notBefore == null) {
            return readyAt;
        }
        long ride = times.millis(
                times.number(delivery.order().pickup()),
                times.number(delivery.order().dropoff()));
        Instant leave = notBefore.minusMillis(ride);
        return leave.isAfter(readyAt) ? leave : readyAt;
    }
}
