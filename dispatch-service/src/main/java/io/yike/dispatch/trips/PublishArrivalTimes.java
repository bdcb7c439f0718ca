package io.yike.dispatch.trips;

import io.yike.contracts.event.DeliveryRetimed;
import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.FreshPositions;
import io.yike.dispatch.couriers.domain.Position;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.StoreDeliveries;
import io.yike.dispatch.delivering.domain.CourierAssignment;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Publishes a bag's arrival time when its trip departs from the plan: another bag is added, the store is late,
/// or a door takes long. The planned times stay, because they order the trip and detect a silent courier.
@Component
public class PublishArrivalTimes {

    /// A smaller change does not matter to a buyer.
    private static final Duration TOLERANCE = Duration.ofMinutes(2);

    private static final Duration RECHECK_AFTER = Duration.ofMinutes(1);

    /// Estimates assume an e-bike, and the plan knows the vehicle. So only a near door can be earlier than planned.
    private static final Duration NEAR = Duration.ofMinutes(5);

    private record Checked(List<DeliveryState> states, Instant at) {}

    private record Estimate(UUID deliveryId, Instant planned, Instant dropoffEta) {}

    private final Deliveries deliveries;
    private final ReadTrip readTrip;
    private final FreshPositions positions;
    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final TransactionTemplate transactions;
    private final Ids ids;
    private final DispatchSettings settings;
    private final Clock clock;

    /// When each trip was last estimated, by its courier.
    private Map<UUID, Checked> checked = Map.of();

    PublishArrivalTimes(
            Deliveries deliveries,
            ReadTrip readTrip,
            FreshPositions positions,
            JdbcClient jdbc,
            Outbox outbox,
            TransactionTemplate transactions,
            Ids ids,
            DispatchSettings settings,
            Clock clock) {
        this.deliveries = deliveries;
        this.readTrip = readTrip;
        this.positions = positions;
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.transactions = transactions;
        this.ids = ids;
        this.settings = settings;
        this.clock = clock;
    }

    /// Estimates each trip once a minute, and one with several bags also after each step. It may call a routing engine,
    /// so it must not run in a transaction.
    public synchronized void publish() {
        Instant now = clock.instant();
        Map<UUID, Checked> next = new HashMap<>();
        List<Estimate> estimates = new ArrayList<>();
        trips(deliveries.listUnderWay()).forEach((carrier, bags) -> {
            Checked current = new Checked(bags.stream().map(Delivery::state).toList(), now);
            Checked before = checked.getOrDefault(carrier, new Checked(List.of(), now));
            boolean hasChanged = Math.max(bags.size(), before.states().size()) > 1
                    && !before.states().equals(current.states());
            if (hasChanged || !now.isBefore(before.at().plus(RECHECK_AFTER))) {
                estimates.addAll(estimate(bags, now));
                next.put(carrier, current);
            } else {
                next.put(carrier, before);
            }
        });
        if (!estimates.isEmpty()) {
            transactions.executeWithoutResult(_ -> publish(estimates, now));
        }
        checked = next;
    }

    /// Groups deliveries by their courier. A store has a placeholder for each bag, so those that left together count
    /// under the first one's.
    private static Map<UUID, List<Delivery>> trips(List<Delivery> underWay) {
        Map<UUID, List<Delivery>> trips = new HashMap<>();
        Map<UUID, CourierAssignment> lastOfStore = new HashMap<>();
        Map<UUID, UUID> tripOfStore = new HashMap<>();
        for (Delivery bag : underWay.stream()
                .sorted(Comparator.comparing(each -> plan(each).pickupEta()))
                .toList()) {
            UUID carrier = plan(bag).courierId();
            if (bag.isHandledByStore() && bag.state().hasBag()) {
                UUID storeId = bag.order().storeId();
                CourierAssignment last = lastOfStore.put(storeId, plan(bag));
                if (last == null
                        || last.pickupEta()
                                .plus(StoreDeliveries.SAME_TRIP)
                                .isBefore(plan(bag).pickupEta())) {
                    tripOfStore.put(storeId, carrier);
                }
                carrier = tripOfStore.getOrDefault(storeId, carrier);
            }
            trips.computeIfAbsent(carrier, _ -> new ArrayList<>()).add(bag);
        }
        return trips;
    }

    private List<Estimate> estimate(List<Delivery> bags, Instant now) {
        Trip trip = readTrip.steps(bags);
        Duration atDoor = settings.assignment().dropoffHandling().dividedBy(2);
        Optional<Position> position =
                positions
                        .of(bags.stream()
                                .map(bag -> plan(bag).courierId())
                                .distinct()
                                .toList())
                        .values()
                        .stream()
                        .max(Comparator.comparing(Position::at));
        TripStep first = trip.steps().getFirst();
        // Without a position, the carrier is taken to reach the first stop as planned, or now if that time has passed.
        Instant due = first.plannedAt()
                .minus(
                        first.kind() == TripStep.Kind.PICKUP
                                ? settings.assignment().pickupHandling().dividedBy(2)
                                : atDoor);
        List<Estimate> estimates = new ArrayList<>();
        for (ReadTrip.TimedStop timed : readTrip.timed(
                trip.stops(),
                position.map(Position::point).orElse(first.place()),
                position.isPresent() ? now : later(now, due))) {
            for (Delivery bag : timed.stop().deliveries()) {
                if (timed.stop().kind() == TripStep.Kind.DROPOFF && !(bag.state() instanceof DeliveryState.AtDropoff)) {
                    Instant planned = plan(bag).dropoffEta();
                    Instant handOver =
                            bag.order().recipientExpectedFrom(timed.arrival()).plus(atDoor);
                    boolean isNear = position.isPresent() && handOver.isBefore(now.plus(NEAR));
                    estimates.add(new Estimate(bag.id(), planned, isNear ? handOver : later(handOver, planned)));
                }
            }
        }
        return estimates;
    }

    /// Skips a delivery that is being changed or was replanned since it was read. The next round sees its change.
    private void publish(List<Estimate> estimates, Instant now) {
        jdbc.sql("""
                        WITH moved AS (
                            SELECT delivery_id, estimate.eta
                            FROM unnest(:ids::uuid[], :planned::timestamptz[], :etas::timestamptz[])
                                AS estimate (delivery_id, planned, eta)
                            JOIN delivery USING (delivery_id)
                            WHERE holder IS NOT NULL AND dropoff_eta = estimate.planned
                                AND abs(extract(epoch FROM estimate.eta - coalesce(published_eta, dropoff_eta))) >= :seconds
                            FOR NO KEY UPDATE OF delivery SKIP LOCKED)
                        UPDATE delivery SET published_eta = moved.eta FROM moved
                        WHERE delivery.delivery_id = moved.delivery_id
                        RETURNING delivery.delivery_id, order_id, published_eta
                        """)
                .param("ids", estimates.stream().map(Estimate::deliveryId).toArray(UUID[]::new))
                .param(
                        "planned",
                        estimates.stream()
                                .map(each -> each.planned().toString())
                                .toArray(String[]::new))
                .param(
                        "etas",
                        estimates.stream()
                                .map(each -> each.dropoffEta().toString())
                                .toArray(String[]::new))
                .param("seconds", TOLERANCE.toSeconds())
                .query(Row.to(row -> new DeliveryRetimed(
                        ids.next(), row.uuid("delivery_id"), row.uuid("order_id"), now, row.instant("published_eta"))))
                .list()
                .forEach(retimed -> outbox.append(new OutgoingEvent(
                        DeliveryRetimed.TYPE, retimed.estimateId().toString(), 1, retimed)));
    }

    private static CourierAssignment plan(Delivery bag) {
        return bag.state().findAssignment().orElseThrow();
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
