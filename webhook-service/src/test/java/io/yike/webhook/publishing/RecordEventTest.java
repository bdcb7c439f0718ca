package io.yike.webhook.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.DeferredWrites;
import io.yike.webhook.publishing.domain.EventType;
import io.yike.webhook.publishing.domain.KnownDelivery;
import io.yike.webhook.publishing.domain.KnownOrder;
import io.yike.webhook.publishing.domain.Party;
import io.yike.webhook.publishing.domain.PublicEvent;
import io.yike.webhook.publishing.domain.Recipient;
import io.yike.webhook.publishing.domain.RecordResult;
import io.yike.webhook.publishing.domain.Visibility;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import tools.jackson.databind.json.JsonMapper;

/// Tests the recipients of each event, and the earlier events that are needed to determine them.
class RecordEventTest {

    private static final Instant NOW = Instant.parse("2026-11-23T10:00:00Z");
    private static final UUID ORDER = UUID.randomUUID();
    private static final UUID DELIVERY = UUID.randomUUID();
    private static final UUID PLATFORM = UUID.randomUUID();
    private static final UUID RESIDENT = UUID.randomUUID();
    private static final UUID STORE = UUID.randomUUID();
    private static final UUID OTHER_STORE = UUID.randomUUID();
    private static final UUID COURIER = UUID.randomUUID();
    private static final UUID FLEET = UUID.randomUUID();
    private static final UUID OTHER_COURIER = UUID.randomUUID();
    private static final UUID FACILITY = UUID.randomUUID();
    private static final UUID CREW = UUID.randomUUID();

    /// Any use of this client fails, because these tests must not reach a database.
    private static final JdbcClient NO_DATABASE = JdbcClient.create(new SimpleDriverDataSource());

    private static final DeferredWrites NO_WRITES = new DeferredWrites(NO_DATABASE, new JdbcTransactionManager());

    private final InMemoryKnownParties known = new InMemoryKnownParties();
    private final Map<UUID, Map<Party, Visibility>> log = new LinkedHashMap<>();
    private final Set<Party> erased = new HashSet<>();
    private final RecordEvent recordEvent =
            new RecordEvent(new InMemoryEventLog(), known, Clock.fixed(NOW, ZoneOffset.UTC));

    @Test
    void addressesAPlacedOrderToItsBuyers() {
        assertThat(recipientsOf(EventType.ORDER_PLACED, 1, placed()))
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of(Party.platform(PLATFORM), Visibility.BUYER, Party.resident(RESIDENT), Visibility.BUYER));
    }

    @Test
    void omitsAResidentWhoWasAlreadyErased() {
        erased.add(Party.resident(RESIDENT));

        assertThat(recipientsOf(EventType.ORDER_PLACED, 1, placed()))
                .containsOnly(Map.entry(Party.platform(PLATFORM), Visibility.BUYER));
        assertThat(known.findOrder(ORDER).orElseThrow().residentId()).isNull();
    }

    @Test
    void showsAStoreAllFieldsOfItsCounterOrders() {
        assertThat(recipientsOf(
                        EventType.ORDER_PLACED, 1, Map.of("orderId", ORDER, "kind", "counter", "storeId", STORE)))
                .containsOnly(Map.entry(Party.store(STORE), Visibility.WHOLE));
        assertThat(recipientsOf(EventType.ORDER_AUTHORISED, 2, Map.of("orderId", ORDER)))
                .containsOnly(Map.entry(Party.store(STORE), Visibility.WHOLE));
        assertThat(recipientsOf(EventType.ORDER_COMPLETED, 3, Map.of("orderId", ORDER, "storeId", STORE)))
                .containsOnly(Map.entry(Party.store(STORE), Visibility.WHOLE));
    }

    @Test
    void addressesAnOfferToNoOtherStore() {
        recipientsOf(EventType.ORDER_PLACED, 1, placed());

        Map<Party, Visibility> first =
                recipientsOf(EventType.STORE_OFFER_MADE, 1, Map.of("orderId", ORDER, "storeId", STORE));
        Map<Party, Visibility> declined =
                recipientsOf(EventType.STORE_OFFER_DECLINED, 2, Map.of("orderId", ORDER, "storeId", STORE));
        Map<Party, Visibility> next =
                recipientsOf(EventType.STORE_OFFER_MADE, 3, Map.of("orderId", ORDER, "storeId", OTHER_STORE));

        assertThat(first)
                .containsEntry(Party.store(STORE), Visibility.STORE)
                .doesNotContainKey(Party.store(OTHER_STORE));
        assertThat(declined).containsEntry(Party.store(STORE), Visibility.STORE);
        assertThat(next)
                .containsEntry(Party.store(OTHER_STORE), Visibility.STORE)
                .doesNotContainKey(Party.store(STORE));
    }

    @Test
    void addressesAnUnfulfilledOrderToNoStore() {
        recipientsOf(EventType.ORDER_PLACED, 1, placed());
        recipientsOf(EventType.ORDER_OFFERED, 2, Map.of("orderId", ORDER, "storeId", STORE));

        assertThat(recipientsOf(EventType.ORDER_UNFULFILLED, 3, Map.of("orderId", ORDER)))
                .containsOnlyKeys(Party.platform(PLATFORM), Party.resident(RESIDENT));
    }

    @Test
    void addressesCityEventsToTheCityAndTheOutletsStore() {
        assertThat(recipientsOf(EventType.CIRCLE_GRADED, 1, Map.of("circleId", "north-gate")))
                .containsOnly(Map.entry(Party.CITY, Visibility.WHOLE));
        assertThat(recipientsOf(EventType.OUTLET_DOUBTED, 1, Map.of("outletId", UUID.randomUUID(), "storeId", STORE)))
                .containsOnlyKeys(Party.CITY, Party.store(STORE));
    }

    @Test
    void addressesACounterReservationOnlyToItsStore() {
        assertThat(recipientsOf(EventType.STORE_COUNTER_RESERVED, 1, Map.of("orderId", ORDER, "storeId", STORE)))
                .containsOnly(Map.entry(Party.store(STORE), Visibility.WHOLE));
    }

    @Test
    void addressesADeliveryToAFleetWhileItsCourierIsAssigned() {
        accepted();

        assertThat(recipientsOf(EventType.DELIVERY_CREATED, 1, delivery())).containsOnlyKeys(buyersAndStore());
        assertThat(recipientsOf(EventType.DELIVERY_ASSIGNED, 2, assigned(COURIER, FLEET)))
                .containsEntry(Party.courier(COURIER), Visibility.CARRIER)
                .containsEntry(Party.fleet(FLEET), Visibility.CARRIER)
                .containsEntry(Party.store(STORE), Visibility.STORE)
                .containsEntry(Party.platform(PLATFORM), Visibility.BUYER);
        assertThat(recipientsOf(EventType.DELIVERY_AT_PICKUP, 3, delivery("courierId", COURIER)))
                .containsKeys(Party.courier(COURIER), Party.fleet(FLEET));
        assertThat(recipientsOf(EventType.DELIVERY_UNASSIGNED, 4, delivery("courierId", COURIER)))
                .containsKeys(Party.courier(COURIER), Party.fleet(FLEET));
        assertThat(recipientsOf(EventType.DELIVERY_COURIER_WANTED, 5, delivery()))
                .containsOnlyKeys(buyersAndStore());
        assertThat(recipientsOf(EventType.DELIVERY_ASSIGNED, 6, assigned(OTHER_COURIER, null)))
                .containsKey(Party.courier(OTHER_COURIER))
                .doesNotContainKeys(Party.courier(COURIER), Party.fleet(FLEET));
        assertThat(recipientsOf(EventType.DELIVERY_RETURNING, 7, delivery()))
                .containsKey(Party.courier(OTHER_COURIER))
                .doesNotContainKeys(Party.courier(COURIER), Party.fleet(FLEET));
        assertThat(recipientsOf(EventType.DELIVERY_RETURNED, 8, delivery())).containsKey(Party.courier(OTHER_COURIER));
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_NONE,
            names = "RECYCLING_(ALARM|STOP|CUSTODY)_.*|CELL_(HOLD|RELEASE)_REQUESTED")
    void addressesAnEventOnlyToTheRecipientKindsOfItsType(EventType type) {
        Party owner = type == EventType.ACCOUNT_BOOKING_ADJUSTED ? Party.facility(FACILITY) : Party.platform(PLATFORM);
        if (type != EventType.ORDER_PLACED) {
            recipientsOf(EventType.ORDER_PLACED, 1, placed());
        }
        if (type.concern() == EventType.Concern.DELIVERY) {
            accepted();
        }
        Map<String, Object> data = new HashMap<>(delivery("storeId", STORE, "courierId", COURIER, "fleetId", FLEET));
        data.put("kind", "routed");
        data.put("platformId", PLATFORM);
        data.put("residentId", RESIDENT);
        data.put("party", owner);
        data.put("facilityId", FACILITY);
        data.put("crewId", CREW);
        if (type == EventType.ORDER_PLACED) {
            data.remove("storeId");
        }

        Map<Party, Visibility> recipients = recipientsOf(type, 1, data);

        assertThat(recipients.keySet())
                .isSubsetOf(
                        Party.platform(PLATFORM),
                        Party.resident(RESIDENT),
                        Party.store(STORE),
                        Party.courier(COURIER),
                        Party.fleet(FLEET),
                        Party.facility(FACILITY),
                        Party.crew(CREW),
                        Party.CITY)
                .allMatch(party -> type.recipientKinds().contains(party.kind()));
        assertThat(recipients).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_ANY,
            names = "RECYCLING_(ALARM|STOP|CUSTODY)_.*|CELL_(HOLD|RELEASE)_REQUESTED")
    void ignoresInternalEvents(EventType type) {
        assertThat(record(type, 1, delivery())).isInstanceOf(RecordResult.Ignored.class);
        assertThat(log).isEmpty();
    }

    /// Events of a booking, a cell or a drop-off name their own recipients, and alarms have none.
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_NONE,
            names = {
                "ORDER_PLACED",
                "ORDER_ACCEPTED",
                "STORE_COUNTER_RESERVED",
                "ROUND_CLOSED",
                "CLAIM_DECLINED",
                "REFUND_DUE",
                "DELIVERY_OFFERED",
                "WEBHOOK_ENDPOINT_.*",
                "BOOKING_.*",
                "CELL_.*",
                "MEDICINE_.*",
                "RECYCLING_.*",
                "OUTLET_.*",
                "PROJECT_.*",
                "CIRCLE_.*",
                "WISH_.*",
                "APPLICATION_.*",
                "ACCOUNT_.*"
            })
    void waitsUntilTheRecipientsAreKnown(EventType type) {
        RecordResult recording = record(type, 1, delivery("storeId", STORE, "courierId", COURIER));

        assertThat(recording).isInstanceOf(RecordResult.Early.class);
        assertThat(log).isEmpty();
    }

    @Test
    void holdsADeliveryEventUntilTheFulfillingStoreIsKnown() {
        recipientsOf(EventType.ORDER_PLACED, 1, placed());

        assertThat(record(EventType.DELIVERY_CREATED, 1, delivery())).isInstanceOf(RecordResult.Early.class);

        accepted();

        assertThat(recipientsOf(EventType.DELIVERY_CREATED, 1, delivery())).containsKey(Party.store(STORE));
    }

    @Test
    void recordsDeliveryEventsInSequenceAndOnlyOnce() {
        accepted();

        assertThat(record(EventType.DELIVERY_ASSIGNED, 2, assigned(COURIER, FLEET)))
                .isInstanceOf(RecordResult.Early.class);
        assertThat(record(EventType.DELIVERY_CREATED, 1, delivery())).isInstanceOf(RecordResult.Recorded.class);
        assertThat(record(EventType.DELIVERY_ASSIGNED, 2, assigned(COURIER, FLEET)))
                .isInstanceOf(RecordResult.Recorded.class);
        assertThat(record(EventType.DELIVERY_ASSIGNED, 2, assigned(OTHER_COURIER, null)))
                .isInstanceOf(RecordResult.Ignored.class);
        assertThat(recipientsOf(EventType.DELIVERY_AT_PICKUP, 3, delivery())).containsKey(Party.courier(COURIER));
    }

    @Test
    void learnsTheBuyersFromTheAcceptanceWhenThatComesFirst() {
        accepted();

        assertThat(recipientsOf(EventType.ORDER_READY, 5, Map.of("orderId", ORDER, "storeId", STORE)))
                .containsOnlyKeys(buyersAndStore());
    }

    private static Party[] buyersAndStore() {
        return new Party[] {Party.platform(PLATFORM), Party.resident(RESIDENT), Party.store(STORE)};
    }

    private void accepted() {
        recipientsOf(
                EventType.ORDER_ACCEPTED,
                4,
                Map.of(
                        "orderId",
                        ORDER,
                        "kind",
                        "routed",
                        "storeId",
                        STORE,
                        "platformId",
                        PLATFORM,
                        "residentId",
                        RESIDENT));
    }

    private static Map<String, Object> placed() {
        return Map.of("orderId", ORDER, "kind", "routed", "platformId", PLATFORM, "residentId", RESIDENT);
    }

    private static Map<String, Object> assigned(UUID courier, @Nullable UUID fleet) {
        return fleet == null ? delivery("courierId", courier) : delivery("courierId", courier, "fleetId", fleet);
    }

    private static Map<String, Object> delivery(Object... more) {
        Map<String, Object> data = new HashMap<>();
        data.put("orderId", ORDER);
        data.put("deliveryId", DELIVERY);
        for (int i = 0; i < more.length; i += 2) {
            data.put(more[i].toString(), more[i + 1]);
        }
        return data;
    }

    private Map<Party, Visibility> recipientsOf(EventType type, long sequence, Map<String, Object> data) {
        log.clear();
        assertThat(record(type, sequence, data)).isInstanceOf(RecordResult.Recorded.class);
        return log.values().iterator().next();
    }

    private RecordResult record(EventType type, long sequence, Map<String, Object> data) {
        Map<String, Object> texts = new HashMap<>();
        data.forEach((name, value) -> texts.put(name, value.toString()));
        return recordEvent.record(
                type, new PublicEvent(UUID.randomUUID(), type.wire(), "/test", ORDER, sequence, NOW, texts));
    }

    private static final class InMemoryKnownParties extends KnownParties {

        private final Map<UUID, KnownOrder> orders = new HashMap<>();
        private final Map<UUID, KnownDelivery> deliveries = new HashMap<>();

        InMemoryKnownParties() {
            super(NO_DATABASE, NO_WRITES);
        }

        @Override
        public Optional<KnownOrder> findOrder(UUID orderId) {
            return Optional.ofNullable(orders.get(orderId));
        }

        @Override
        public KnownOrder merge(KnownOrder order, Instant now) {
            KnownOrder before = orders.get(order.orderId());
            KnownOrder all = before != null && order.storeId() == null ? before : order;
            orders.put(order.orderId(), all);
            return all;
        }

        @Override
        public Optional<DeliveryWithOrder> findLocked(UUID orderId, UUID deliveryId) {
            return findOrder(orderId)
                    .map(order -> new DeliveryWithOrder(
                            order,
                            deliveries.getOrDefault(
                                    deliveryId, new KnownDelivery(deliveryId, orderId, 0, null, null, null))));
        }

        @Override
        public void save(KnownDelivery delivery, Instant now) {
            deliveries.put(delivery.deliveryId(), delivery);
        }
    }

    /// An in-memory event log that records the recipients of added events.
    private final class InMemoryEventLog extends EventLog {

        InMemoryEventLog() {
            super(
                    NO_DATABASE,
                    NO_WRITES,
                    JsonMapper.shared(),
                    new StaticListableBeanFactory().getBeanProvider(SequencingLoop.class));
        }

        @Override
        public boolean isErased(Party party) {
            return erased.contains(party);
        }

        @Override
        public void add(PublicEvent event, List<Recipient> audience, Instant now) {
            log.put(event.id(), audience.stream().collect(Collectors.toMap(Recipient::party, Recipient::visibility)));
        }
    }
}
