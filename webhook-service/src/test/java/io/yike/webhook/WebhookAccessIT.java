package io.yike.webhook;

import static io.yike.kit.testing.AccessWalk.severalTimes;
import static io.yike.kit.testing.OwnersCall.by;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.OwnersCall;
import io.yike.kit.testing.Tokens;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.json.JsonMapper;

/// Checks the access rules of every operation by calling it as the allowed callers and as all others.
class WebhookAccessIT extends WebhookTestBase {

    private static final String ENDPOINTS = "/v1/webhook-endpoints";
    private static final String DELIVERIES = "/v1/webhook-deliveries";

    private final Caller operator = Tokens.operator();
    private final Scenario others = Scenario.some();

    /// A party's test data: one event, delivered once to the party's endpoint.
    private record Owned(Caller owner, String party, UUID subject, UUID eventId, UUID endpointId, String deliveryId) {}

    @TestFactory
    List<DynamicNode> admitsOnlyAuthorisedCallers() {
        Map<Role, Owned> own = owned(scenario);
        Map<Role, Owned> foreign = owned(others);
        AccessWalk walk = new AccessWalk(api);
        allowOwners(walk, "listEventTypes", own, mine -> by(mine.owner()).get("/v1/event-types"))
                .as(Role.OPERATOR, () -> by(operator).get("/v1/event-types"));
        events(walk, own, foreign);
        endpoints(walk, own, foreign);
        notifications(walk, own);
        announcements(walk);
        alerts(walk, own, foreign);
        printers(walk, own(own, Role.STORE).owner());
        longLists(walk, own(own, Role.CREW).owner());
        return deliveries(walk, own, foreign)
                .on("getResidentRecord")
                .as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/residents/" + scenario.residentId() + "/record"))
                .tests();
    }

    private void longLists(AccessWalk walk, Caller crew) {
        walk.on("listOwnAnnouncements")
                .withRows(() -> by(crew).get("/v1/me/announcements"))
                .on("listPublicAnnouncements")
                .withRows(() -> {
                    api.as(operator).post("/v1/announcements", announcement("resident"));
                    return by(operator).get("/v1/public-announcements");
                })
                .on("listUnreachableParties")
                .withRows(() -> {
                    List<Map<String, Object>> halls = new ArrayList<>();
                    severalTimes(_ -> halls.add(Map.of("facilityId", UUID.randomUUID(), "name", "Hall")));
                    MessageProviders.respond(
                            "/v1/facilities", JsonMapper.shared().writeValueAsString(Map.of("items", halls)));
                    return by(operator).get("/v1/unreachable-parties?kind=facility");
                })
                .on("listConnectionReviews")
                .withRows(() -> {
                    UUID storeId = UUID.randomUUID();
                    MessageProviders.respond("/v1/stores/" + storeId, "{\"name\": \"Daybreak\"}");
                    api.as(operator).put("/v1/stores/" + storeId + "/printer", new FakePrinter().settings());
                    jdbc.sql("update printer set connected_at = null where store_id = ?")
                            .param(storeId)
                            .update();
                    return by(operator).get("/v1/connection-reviews");
                });
    }

    private Map<String, Object> announcement(String audience) {
        return Map.of(
                "audiences",
                List.of(audience),
                "texts",
                List.of(Map.of("language", "en", "title", "Title", "text", "Text")),
                "endsAt",
                clock.instant().plusSeconds(3600).toString());
    }

    private void alerts(AccessWalk walk, Map<Role, Owned> own, Map<Role, Owned> foreign) {
        String channels = "/v1/alert-channels?party=";
        String tests = "/v1/test-alerts";
        for (Role role : List.of(Role.STORE, Role.KEEPER, Role.COURIER)) {
            Owned mine = own(own, role);
            String another = own(foreign, role).party();
            walk.on("getAlertChannels")
                    .as(
                            role,
                            () -> by(mine.owner()).get(channels + mine.party()).naming("party", another))
                    .on("sendTestAlert")
                    .as(
                            role,
                            () -> by(mine.owner())
                                    .post(tests, Map.of("party", mine.party()))
                                    .naming("party", another));
        }
        String store = own(own, Role.STORE).party();
        MessageProviders.respond(
                "/v1/facilities",
                "{\"items\": [{\"facilityId\": \"%s\", \"name\": \"Hall\"}]}".formatted(UUID.randomUUID()));
        walk.on("getAlertChannels")
                .as(Role.OPERATOR, () -> by(operator).get(channels + store))
                .on("sendTestAlert")
                .as(Role.OPERATOR, () -> by(operator).post(tests, Map.of("party", store)))
                .on("listUnreachableParties")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .get("/v1/unreachable-parties?kind=facility")
                                .shows("Hall"));
    }

    private void printers(AccessWalk walk, Caller clerk) {
        String store = "/v1/stores/" + scenario.storeId();
        Map<String, Object> settings = new FakePrinter().settings();
        MessageProviders.respond(store, "{\"name\": \"Daybreak\"}");
        MessageProviders.respond(store + "/offers", """
                {"items": [{"storeId": "%s", "offeredAt": "2026-11-23T10:00:00Z", "acceptedLines": []}]}""".formatted(scenario.storeId()));
        for (Scenario order : List.of(scenario, others)) {
            MessageProviders.respond("/v1/orders/" + order.orderId(), "{\"storeId\": \"" + order.storeId() + "\"}");
        }
        Supplier<String> connected = () -> {
            api.as(clerk).put(store + "/printer", settings);
            return store + "/printer";
        };
        walk.on("listConnectionReviews")
                .as(Role.OPERATOR, () -> {
                    api.as(clerk).put(store + "/printer", settings);
                    jdbc.sql("update printer set connected_at = null where store_id = ?")
                            .param(scenario.storeId())
                            .update();
                    return by(operator).get("/v1/connection-reviews").shows(scenario.storeId());
                })
                .on("decideConnectionReview")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .post(
                                        "/v1/connection-reviews/" + scenario.storeId() + "/decision",
                                        Map.of("keep", true)));
        Map.of(Role.STORE, clerk, Role.OPERATOR, operator)
                .forEach((role, user) -> walk.on("getPrinter")
                        .as(role, () -> by(user).get(connected.get()))
                        .on("setPrinter")
                        .as(role, () -> by(user).put(store + "/printer", settings))
                        .on("removePrinter")
                        .as(role, () -> by(user).delete(connected.get()))
                        .on("printTicket")
                        .as(
                                role,
                                () -> by(user).post(connected.get() + "/tickets", Map.of("orderId", scenario.orderId()))
                                        .naming("orderId", others.orderId())));
    }

    private void announcements(AccessWalk walk) {
        String all = "/v1/announcements";
        Map<String, Object> body = announcement("crew");
        Supplier<String> some = () -> api.as(operator).post(all, body).text("/announcementId");
        walk.on("createAnnouncement")
                .as(Role.OPERATOR, () -> by(operator).post(all, body))
                .on("listAnnouncements")
                .as(Role.OPERATOR, () -> by(operator).get(all).shows(some.get()))
                .on("editAnnouncement")
                .as(
                        Role.OPERATOR,
                        () -> by(operator).put(all + "/" + some.get(), body).withHeader("If-Match", "\"1\""))
                .on("endAnnouncement")
                .as(Role.OPERATOR, () -> by(operator).post(all + "/" + some.get() + "/end"))
                .on("listPublicAnnouncements")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/public-announcements"))
                .on("listOwnAnnouncements")
                .asEverybody(() -> by(Tokens.withoutRoles()).get("/v1/me/announcements"))
                .on("optOutOfAnnouncements")
                .free("token", "it is a secret, not an id")
                .asThePublic(() -> by(Tokens.withoutRoles())
                        .post("/v1/announcement-opt-outs?token="
                                + jdbc.sql("""
                        insert into announcement_recipient (announcement_id, user_id, outcome, attempted_at)
                        values (:id::uuid, 'reader', 'sent', now()) returning token
                        """)
                                        .param("id", some.get())
                                        .query(UUID.class)
                                        .single()));
    }

    private void notifications(AccessWalk walk, Map<Role, Owned> own) {
        String preferences = "/v1/me/notification-preferences";
        String subscriptions = "/v1/me/push-subscriptions";
        Map.of(Role.CREW, own(own, Role.CREW).owner(), Role.OPERATOR, operator)
                .forEach((role, user) -> walk.on("getNotificationPreferences")
                        .as(role, () -> by(user).get(preferences).forThemselves())
                        .on("setNotificationPreferences")
                        .as(
                                role,
                                () -> by(user).put(preferences, Map.of("disabled", List.of()))
                                        .forThemselves()));
        for (Role role : List.of(Role.RESIDENT, Role.STORE, Role.COURIER, Role.KEEPER)) {
            Caller user = own(own, role).owner();
            Map<String, String> browser = new PushBrowser().subscription(role.claim(), "en");
            walk.on("getNotificationPreferences")
                    .as(role, () -> by(user).get(preferences).forThemselves())
                    .on("setNotificationPreferences")
                    .as(
                            role,
                            () -> by(user).put(preferences, Map.of("disabled", List.of()))
                                    .forThemselves())
                    .on("savePushSubscription")
                    .as(role, () -> by(user).put(subscriptions, browser).forThemselves())
                    .on("deletePushSubscriptions")
                    .as(role, () -> by(user).delete(subscriptions).forThemselves())
                    .on("deletePushSubscription")
                    .as(
                            role,
                            () -> by(user).delete(subscriptions + "/"
                                    + api.as(user).put(subscriptions, browser).text("/subscriptionId")));
        }
    }

    private void events(AccessWalk walk, Map<Role, Owned> own, Map<Role, Owned> foreign) {
        Owned platforms = own(own, Role.PLATFORM);
        allowOwners(walk, "listEvents", own, mine -> {
                    Owned another = own(foreign, role(mine));
                    return by(mine.owner())
                            .get("/v1/events?party=%s&subject=%s".formatted(mine.party(), mine.subject()))
                            .shows(mine.eventId())
                            .naming("party", another.party())
                            .naming("subject", another.subject(), another.eventId());
                })
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .get("/v1/events?party=" + platforms.party())
                                .shows(platforms.eventId()));
        allowOwners(walk, "getEvent", own, mine -> by(mine.owner()).get(eventOf(mine)))
                .as(Role.OPERATOR, () -> by(operator).get(eventOf(platforms)));
    }

    private void endpoints(AccessWalk walk, Map<Role, Owned> own, Map<Role, Owned> foreign) {
        Owned platforms = own(own, Role.PLATFORM);
        allowOwners(
                        walk,
                        "createEndpoint",
                        own,
                        mine -> by(mine.owner())
                                .post(
                                        ENDPOINTS,
                                        Map.of(
                                                "party",
                                                mine.party(),
                                                "url",
                                                receivers.url("/hook"),
                                                "types",
                                                List.of("*")))
                                .naming("party", own(foreign, role(mine)).party()))
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .post(ENDPOINTS, Map.of("url", receivers.url("/hook"), "types", List.of("circle.*"))));
        allowOwners(
                        walk,
                        "listEndpoints",
                        own,
                        mine -> by(mine.owner())
                                .get(ENDPOINTS + "?party=" + mine.party())
                                .shows(mine.endpointId())
                                .naming("party", own(foreign, role(mine)).party()))
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .get(ENDPOINTS + "?party=" + platforms.party())
                                .shows(platforms.endpointId()));
        allowOwners(walk, "getEndpoint", own, mine -> by(mine.owner()).get(endpointOf(mine)))
                .as(Role.OPERATOR, () -> by(operator).get(endpointOf(platforms)));
        allowOwners(
                        walk,
                        "editEndpoint",
                        own,
                        mine -> by(mine.owner())
                                .put(ENDPOINTS + "/" + newEndpoint(mine), edited())
                                .withHeader("If-Match", "\"1\""))
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .put(ENDPOINTS + "/" + newCityEndpoint(), edited())
                                .withHeader("If-Match", "\"1\""));
        allowOwners(walk, "deleteEndpoint", own, mine -> by(mine.owner()).delete(ENDPOINTS + "/" + newEndpoint(mine)))
                .as(Role.OPERATOR, () -> by(operator).delete(ENDPOINTS + "/" + newEndpoint(platforms)));
        for (String change : List.of("pause", "resume")) {
            Function<Owned, String> path = mine -> ENDPOINTS + "/" + newEndpoint(mine) + "/" + change;
            allowOwners(walk, change + "Endpoint", own, mine -> by(mine.owner()).post(path.apply(mine)))
                    .as(Role.OPERATOR, () -> by(operator).post(path.apply(platforms)));
        }
        allowOwners(
                        walk,
                        "rotateSecret",
                        own,
                        mine -> by(mine.owner())
                                .post(ENDPOINTS + "/" + newEndpoint(mine) + "/secrets", Map.of("overlapSeconds", 600)))
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .post(ENDPOINTS + "/" + newCityEndpoint() + "/secrets", Map.of("overlapSeconds", 600)));
        allowOwners(
                        walk,
                        "testEndpoint",
                        own,
                        mine -> by(mine.owner()).post(ENDPOINTS + "/" + newEndpoint(mine) + "/test"))
                .as(Role.OPERATOR, () -> by(operator).post(ENDPOINTS + "/" + newCityEndpoint() + "/test"));
        allowOwners(walk, "resendEvents", own, mine -> {
                    Owned another = own(foreign, role(mine));
                    return by(mine.owner())
                            .post(endpointOf(mine) + "/resends", resendOf(mine))
                            .naming("subject", another.subject(), another.eventId());
                })
                .as(Role.OPERATOR, () -> by(operator).post(endpointOf(platforms) + "/resends", resendOf(platforms)));
    }

    private AccessWalk.On deliveries(AccessWalk walk, Map<Role, Owned> own, Map<Role, Owned> foreign) {
        Owned platforms = own(own, Role.PLATFORM);
        allowOwners(walk, "listDeliveryRecords", own, mine -> {
                    Owned another = own(foreign, role(mine));
                    return by(mine.owner())
                            .get("%s?party=%s&endpointId=%s&subject=%s"
                                    .formatted(DELIVERIES, mine.party(), mine.endpointId(), mine.subject()))
                            .shows(mine.deliveryId())
                            .naming("party", another.party())
                            .naming("endpointId", another.endpointId(), another.deliveryId())
                            .naming("subject", another.subject(), another.deliveryId());
                })
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .get(DELIVERIES + "?endpointId=" + platforms.endpointId())
                                .shows(platforms.deliveryId()));
        allowOwners(walk, "getDeliveryRecord", own, mine -> by(mine.owner()).get(DELIVERIES + "/" + mine.deliveryId()))
                .as(Role.OPERATOR, () -> by(operator).get(DELIVERIES + "/" + platforms.deliveryId()));
        return allowOwners(
                        walk,
                        "resendDelivery",
                        own,
                        mine -> by(mine.owner()).post(DELIVERIES + "/" + mine.deliveryId() + "/resend"))
                .as(Role.OPERATOR, () -> by(operator).post(DELIVERIES + "/" + platforms.deliveryId() + "/resend"));
    }

    private static AccessWalk.On allowOwners(
            AccessWalk walk, String operationId, Map<Role, Owned> own, Function<Owned, OwnersCall> call) {
        AccessWalk.On on = walk.on(operationId);
        own.forEach((role, mine) -> on.as(role, () -> call.apply(mine)));
        return on;
    }

    /// Publishes an order's events up to the courier's assignment, a booking and a route, and returns each party's
    /// data.
    private Map<Role, Owned> owned(Scenario scenario) {
        String store = "store:" + scenario.storeId();
        // The store's token also names its chain, and the chain's token names the store: one party in two roles.
        Map<Role, Caller> callers = Map.of(
                Role.KEEPER, Tokens.caller(Role.KEEPER, "facility:" + scenario.facilityId()),
                Role.CREW, Tokens.caller(Role.CREW, "crew:" + scenario.crewId()),
                Role.PLATFORM, Tokens.caller(Role.PLATFORM, "platform:" + scenario.platformId()),
                Role.RESIDENT, Tokens.caller(Role.RESIDENT, "resident:" + scenario.residentId()),
                Role.STORE, Tokens.caller(Role.STORE, store, "chain:" + UUID.randomUUID()),
                Role.CHAIN, Tokens.caller(Role.CHAIN, store),
                Role.FLEET, Tokens.caller(Role.FLEET, "fleet:" + scenario.fleetId()),
                Role.COURIER, Tokens.caller(Role.COURIER, "courier:" + scenario.courierId()));
        Map<Role, Hook> hooks = new EnumMap<>(Role.class);
        callers.forEach((role, caller) -> hooks.put(role, hook(caller, "*")));
        UUID placed = publish(scenario, "order.placed.v1");
        publish(scenario, "order.authorised.v1");
        publish(scenario, "order.offered.v1");
        UUID accepted = publish(scenario, "order.accepted.v1");
        publish(scenario, "delivery.created.v1");
        UUID assigned = publish(scenario, "delivery.assigned.v1");
        UUID requested = publish(scenario, "booking.requested.v1");
        UUID changed = publish(scenario, "recycling.route_changed.v1");
        Map<Role, Owned> owned = new EnumMap<>(Role.class);
        hooks.forEach((role, hook) -> {
            UUID event = switch (role) {
                case PLATFORM, RESIDENT -> placed;
                case STORE, CHAIN -> accepted;
                case KEEPER -> requested;
                case CREW -> changed;
                default -> assigned;
            };
            String delivery =
                    awaitDelivery(hook, event, "delivered").path("deliveryId").asString();
            owned.put(
                    role,
                    new Owned(
                            hook.owner(),
                            endpoint(hook).path("party").asString(),
                            event.equals(assigned)
                                    ? scenario.deliveryId()
                                    : event.equals(changed) ? scenario.crewId() : scenario.orderId(),
                            event,
                            hook.id(),
                            delivery));
        });
        return owned;
    }

    private static Owned own(Map<Role, Owned> all, Role role) {
        return all.entrySet().stream()
                .filter(entry -> entry.getKey() == role)
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow();
    }

    private static Role role(Owned mine) {
        return mine.owner().roles().iterator().next();
    }

    private Map<String, Object> edited() {
        return Map.of("url", receivers.url("/hook"), "types", List.of("order.*"));
    }

    private UUID newEndpoint(Owned mine) {
        return newEndpoint(mine.owner(), mine.party());
    }

    private UUID newCityEndpoint() {
        return newEndpoint(operator, "city:office");
    }

    private UUID newEndpoint(Caller owner, String party) {
        ApiResponse created = api.as(owner)
                .post(
                        ENDPOINTS,
                        Map.of("party", party, "url", receivers.url("/fresh"), "types", List.of("order.ready.v1")));
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        return UUID.fromString(created.text("/endpoint/endpointId"));
    }

    private Map<String, Object> resendOf(Owned mine) {
        return Map.of(
                "from", clock.instant().minusSeconds(3600).toString(),
                "until", clock.instant().plusSeconds(60).toString(),
                "subject", mine.subject().toString());
    }

    private static String eventOf(Owned mine) {
        return "/v1/events/%s?party=%s".formatted(mine.eventId(), mine.party());
    }

    private static String endpointOf(Owned mine) {
        return ENDPOINTS + "/" + mine.endpointId();
    }
}
