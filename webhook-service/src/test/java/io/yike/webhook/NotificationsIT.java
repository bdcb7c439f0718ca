package io.yike.webhook;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static io.yike.webhook.MessageProviders.HTTP;
import static io.yike.webhook.MessageProviders.MAIL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import io.yike.webhook.notifications.MessageSteps;
import jakarta.mail.internet.MimeMessage;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Tests notifications from the event on the broker to the requests that the providers receive.
class NotificationsIT extends WebhookTestBase {

    private static final String PREFERENCES = "/v1/me/notification-preferences";
    private static final String SUBSCRIPTIONS = "/v1/me/push-subscriptions";
    private static final String REMINDED = "booking.reminded.v1";
    private static final AtomicLong PHONES = new AtomicLong(13_800_000_000L);

    private final String party = "resident:" + scenario.residentId();
    private final Caller resident = Tokens.caller(Role.RESIDENT, party);
    private final String phone = Long.toString(PHONES.incrementAndGet());
    private final String email = scenario.residentId() + "@example.org";
    private final String openid = "o" + scenario.residentId();

    @Autowired
    private MessageSteps steps;

    @Autowired
    private MeterRegistry meters;

    @Test
    void sendsPushAndOnlyTheFirstOtherChannelThatWorks() {
        residentHasEveryContact();
        PushBrowser chinese = subscribe(resident, "resident", "zh");
        PushBrowser english = subscribe(resident, "resident", "en");
        PushBrowser otherApp = subscribe(resident, "store", "en");
        double before = attempts("push", "sent");

        UUID event = publishEdited(
                "cell.opened.v1",
                data -> data.put("use", "drop")
                        .put("facilityName", "北门")
                        .put("facilitySecondName", "North Gate")
                        .put("expiresAt", in(Duration.ofHours(1))));

        assertThat(awaitEnd(event)).isEqualTo("sent");
        assertThat(chinese.payloads().getFirst().path("title").asString()).isEqualTo("物品已存入快递柜");
        JsonNode payload = english.payloads().getFirst();
        assertThat(payload.path("body").asString()).startsWith("Collect your delivery at North Gate by ");
        assertThat(payload.path("path").asString()).isEqualTo("/resident/codes/");
        assertThat(Integer.parseInt(english.requests().getFirst().getHeader("TTL")))
                .isBetween(3000, 3600);
        assertThat(otherApp.requests()).isEmpty();
        JsonNode template = Scenario.json(weChatRequests().getFirst().getBodyAsString());
        assertThat(template.path("template_id").asString()).isEqualTo("WX_CELL_OPENED");
        assertThat(template.at("/data/thing1/value").asString()).isEqualTo("Entrega no cacifo");
        assertThat(smsRequests()).isEmpty();
        assertThat(mails()).isEmpty();
        assertThat(attempts("push", "sent")).isEqualTo(before + 2);
    }

    @Test
    void usesALanguageThatWasUploadedAfterItsStart() {
        HTTP.stubFor(get(urlPathEqualTo("/v1/language-files")).willReturn(okJson("""
                {"version": 7, "items": [
                  {"language": "de", "texts": {"notification.cell.opened.title": "Im Fach"}}]}""")));
        HTTP.stubFor(get(urlPathEqualTo(MessageProviders.REACH))
                .withQueryParam("party", equalTo(party))
                .willReturn(okJson("""
                        {"languagesVersion": 7, "people": [{"userId": "%s", "language": "de"}]}""".formatted(resident.subject()))));
        PushBrowser german = subscribe(resident, "resident", "de");

        awaitEnd(publishEdited(
                "cell.opened.v1", data -> data.put("use", "drop").put("expiresAt", in(Duration.ofHours(1)))));

        assertThat(german.payloads().getFirst().path("title").asString()).isEqualTo("Im Fach");
    }

    @Test
    void notifiesTheCurrentMembersOfAStoreAFacilityAndACourier() {
        Caller clerk = Tokens.caller(Role.STORE, "store:" + scenario.storeId());
        Caller formerClerk = new Caller("former", "former", clerk.roles(), clerk.parties());
        Caller courier = Tokens.caller(Role.COURIER, "courier:" + scenario.courierId());
        Caller keeper = Tokens.caller(Role.KEEPER, "facility:" + scenario.facilityId());
        members("store:" + scenario.storeId(), Map.of("userId", clerk.subject(), "language", "en"));
        members("facility:" + scenario.facilityId(), Map.of("userId", keeper.subject(), "language", "en"));
        members(
                "courier:" + scenario.courierId(),
                Map.of("userId", courier.subject(), "language", "en", "openid", openid));
        PushBrowser counter = subscribe(clerk, "store", "en");
        PushBrowser formerCounter = subscribe(formerClerk, "store", "en");
        PushBrowser scooter = subscribe(courier, "courier", "en");
        PushBrowser desk = subscribe(keeper, "keeper", "en");

        publish(scenario, "order.placed.v1");
        for (String type : List.of("store.offer_made.v1", "delivery.offered.v1", "booking.requested.v1")) {
            assertThat(awaitEnd(publishEdited(type, data -> data.put("expiresAt", in(Duration.ofHours(1))))))
                    .isEqualTo("sent");
        }

        assertThat(paths(counter)).containsExactly("/store/?store=" + scenario.storeId() + "#/");
        assertThat(paths(scooter)).containsExactly("/courier/#/");
        assertThat(paths(desk))
                .containsExactly("/keeper/?house=" + scenario.facilityId() + "#/ask/" + scenario.orderId());
        assertThat(formerCounter.requests()).isEmpty();
        assertThat(weChatRequests())
                .extracting(LoggedRequest::getBodyAsString)
                .singleElement()
                .asString()
                .contains("WX_DELIVERY_OFFERED");
    }

    @Test
    void remindsTheLastStoreAndWarnsStoreAndBuyerWhenNoCourierComes() {
        Caller clerk = Tokens.caller(Role.STORE, "store:" + scenario.storeId());
        members("store:" + scenario.storeId(), Map.of("userId", clerk.subject(), "language", "en"));
        members(party, Map.of("userId", resident.subject(), "language", "en"));
        PushBrowser counter = subscribe(clerk, "store", "en");
        PushBrowser buyer = subscribe(resident, "resident", "en");
        publish(scenario, "order.placed.v1");

        awaitEnd(publishEdited("store.offer_reminded.v1", data -> data.put("expiresAt", in(Duration.ofHours(1)))));
        publishEdited("order.accepted.v1", data -> {
            data.remove("changedAt");
            data.set("lines", Scenario.json("[{\"line\": 1, \"sku\": \"tea\", \"quantity\": 1}]"));
        });
        publish(scenario, "delivery.created.v1");
        awaitEnd(publish(scenario, "delivery.courier_wanted.v1"));
        publishEdited("delivery.assigned.v1", data -> data.put("handledBy", "store"));
        awaitEnd(publishEdited("delivery.picked_up.v1", data -> data.put("handledBy", "store")));

        assertThat(titles(counter)).containsExactly("Order still waiting", "No courier yet");
        assertThat(titles(buyer)).containsExactly("No courier yet", "Order on its way");
        assertThat(paths(buyer)).containsOnly("/resident/order/?id=" + scenario.orderId());
    }

    @Test
    void notifiesACourierOnceOfRepeatedOffersOfOneDelivery() {
        Caller courier = Tokens.caller(Role.COURIER, "courier:" + scenario.courierId());
        Consumer<ObjectNode> open = data -> data.put("expiresAt", in(Duration.ofHours(1)));
        UUID first = publishEdited("delivery.offered.v1", open);
        awaitEnd(first);
        // Keeps the first message recent, however slow the machine is.
        jdbc.sql("update message set created_at = created_at + interval '1 hour' where event_id = :id")
                .param("id", first)
                .update();

        UUID repeated = publishEdited("delivery.offered.v1", open);

        await().until(() -> api.as(courier).get("/v1/events/" + repeated).status() == 200);
        assertThat(states(repeated)).isEmpty();
    }

    @Test
    void sendsEmailInsteadOfSmsBeyondTheDailyLimitOfAResident() {
        members(party, Map.of("userId", resident.subject(), "language", "zh", "phone", "+86" + phone, "email", email));
        awaitEnd(remind());
        hasSentSms(party, 9);

        List.of(
                        publishEdited("booking.cancelled.v1", data -> data.put("reason", "closed")),
                        publishEdited("booking.cancelled.v1", data -> data.put("reason", "closed")))
                .forEach(event -> assertThat(awaitEnd(event)).isEqualTo("sent"));

        assertThat(smsRequests()).hasSize(2);
        assertThat(mails()).hasSize(1);

        jdbc.sql("update sms_count set day = day - 1 where party = :party")
                .param("party", party)
                .update();
        awaitEnd(remind());
        assertThat(smsRequests()).hasSize(3);
    }

    @Test
    void sendsNoSmsBeyondTheDailyLimitOfAPlatformOrToAnotherCountry() {
        residentHasOnlyAPhone();
        publish(scenario, "order.placed.v1");
        assertThat(awaitEnd(publish(scenario, "order.unfulfilled.v1"))).isEqualTo("sent");
        hasSentSms("platform:" + scenario.platformId(), 1000);

        assertThat(awaitEnd(publish(scenario, "order.unfulfilled.v1"))).isEqualTo("undelivered");
        assertThat(smsRequests()).hasSize(1);

        members(party, Map.of("userId", resident.subject(), "language", "en", "phone", "+61491570006"));
        UUID abroad = remind();
        assertThat(awaitEnd(abroad)).isEqualTo("undelivered");
        assertThat(outcomes(abroad, "sms")).isEmpty();
    }

    /// Sets a party's count of today's SMS. It first moves the clock past a midnight that is near.
    private void hasSentSms(String of, int count) {
        ZoneId zone = ZoneId.of("Asia/Shanghai");
        if (clock.instant().atZone(zone).getHour() == 23) {
            clock.advance(Duration.ofHours(1));
        }
        assertThat(jdbc.sql("update sms_count set sent = :count, day = :today where party = :party")
                        .param("count", count)
                        .param("today", LocalDate.ofInstant(clock.instant(), zone))
                        .param("party", of)
                        .update())
                .isOne();
    }

    @Test
    void remindsAShopkeeperByEmailWithALinkToTheStoresSettings() throws Exception {
        members("store:" + scenario.storeId(), Map.of("userId", "clerk", "language", "en", "email", email));
        publish(scenario, "order.placed.v1");

        awaitEnd(publishEdited("store.offer_reminded.v1", data -> data.put("expiresAt", in(Duration.ofHours(1)))));

        assertThat(mails().getFirst().getSubject()).isEqualTo("Order still waiting");
        assertThat(String.valueOf(mails().getFirst().getContent())).contains("/store/#/settings");
    }

    @Test
    void notifiesAKeeperThatADoorCodeWasNotSent() {
        Caller keeper = Tokens.caller(Role.KEEPER, "facility:" + scenario.facilityId());
        members("facility:" + scenario.facilityId(), Map.of("userId", keeper.subject(), "language", "en"));
        PushBrowser desk = subscribe(keeper, "keeper", "en");

        assertThat(awaitEnd(
                        publishEdited("booking.code_not_sent.v1", data -> data.put("end", in(Duration.ofHours(1))))))
                .isEqualTo("sent");

        assertThat(paths(desk)).containsExactly("/keeper/?house=" + scenario.facilityId() + "#/");
    }

    @Test
    void notifiesAKeeperThatABookingHasNoItem() {
        Caller keeper = Tokens.caller(Role.KEEPER, "facility:" + scenario.facilityId());
        members("facility:" + scenario.facilityId(), Map.of("userId", keeper.subject(), "language", "en"));
        PushBrowser desk = subscribe(keeper, "keeper", "en");

        publishEdited("booking.delayed.v1", data -> data.put("end", in(Duration.ofHours(1))));

        await().untilAsserted(() -> assertThat(paths(desk))
                .singleElement()
                .asString()
                .startsWith("/keeper/?house=" + scenario.facilityId() + "#/booking/"));
    }

    @Test
    void dropsAnOfferThatAClerkAcceptedButNotOneThatWasAcceptedAutomatically() {
        Caller clerk = Tokens.caller(Role.STORE, "store:" + scenario.storeId());
        members("store:" + scenario.storeId(), Map.of("userId", clerk.subject(), "language", "en"));
        subscribe(clerk, "store", "en");
        publish(scenario, "order.placed.v1");

        assertThat(awaitEnd(offerAfterItsAcceptance(true))).isEqualTo("sent");
        assertThat(awaitEnd(offerAfterItsAcceptance(false))).isEqualTo("obsolete");
    }

    /// Publishes an offer's acceptance, with a later time, and then the offer.
    private UUID offerAfterItsAcceptance(boolean isAutomatic) {
        UUID accepted = publishEdited("store.offer_accepted.v1", data -> data.put("automatic", isAutomatic));
        await().until(() -> jdbc.sql("""
                        update party_event set occurred_at = occurred_at + interval '1 hour' where event_id = :id
                        """).param("id", accepted).update() > 0);
        return publishEdited("store.offer_made.v1", data -> data.put("expiresAt", in(Duration.ofHours(1))));
    }

    @Test
    void sendsNoPushToADeviceThatSubscribedBeforeALogoutOnAllDevices() {
        PushBrowser lost = subscribe(resident, "resident", "en");
        clock.advance(Duration.ofSeconds(1));
        String loggedOutAt = in(Duration.ZERO);
        clock.advance(Duration.ofSeconds(1));
        PushBrowser current = subscribe(resident, "resident", "en");
        members(party, Map.of("userId", resident.subject(), "language", "en", "loggedOutAt", loggedOutAt));

        assertThat(awaitEnd(remind())).isEqualTo("sent");

        assertThat(lost.requests()).isEmpty();
        assertThat(current.requests()).hasSize(1);
        assertThat(record().path("pushSubscriptions")).hasSize(1);
    }

    @Test
    void fallsBackToSmsWhenWeChatRefuses() {
        residentHasEveryContact();
        HTTP.stubFor(post(urlPathEqualTo(MessageProviders.WECHAT))
                .withRequestBody(containing(openid))
                .willReturn(okJson("{\"errcode\": 43004}")));

        assertThat(awaitEnd(remind())).isEqualTo("sent");

        assertThat(smsRequests())
                .singleElement()
                .satisfies(sms -> assertThat(sms.getUrl()).contains("TemplateCode=SMS_BOOKING_REMINDED"));
        assertThat(mails()).isEmpty();
    }

    @Test
    void confirmsAnAcceptedOrderOnceByEmailWithItsSellerLinesTotalAndTerms() throws Exception {
        members(
                party,
                Map.of(
                        "userId",
                        resident.subject(),
                        "language",
                        "en",
                        "email",
                        email,
                        "openid",
                        openid,
                        "legalVersion",
                        3));
        MessageProviders.respond("/v1/sellers/" + scenario.storeId(), """
                {"legalName": "Daybreak Ltd", "address": "1 Market St", "registrationNumber": "HRB 7"}""");
        publish(scenario, "order.placed.v1");
        // The example event has a substitute, of which the buyer is also notified. order-service has no response yet.
        UUID accepted = publish(scenario, "order.accepted.v1");
        awaitRetry(accepted);
        MessageProviders.respond("/v1/orders/" + scenario.orderId(), """
                {"orderId": "o1", "number": 12, "storeId": "%s", "storeName": "晨篱", "storeSecondName": "Daybreak",
                 "fulfilment": "delivery", "promiseAt": "2026-11-23T10:12:00Z", "lines": [
                   {"name": "Tea", "filled": {"quantity": 2, "unitPrice": {"amount": 500}}},
                   {"name": "Milk", "filled": {"quantity": 0},
                    "substitute": {"outcome": "substituted", "name": "Oat milk", "quantity": 1, "unitPrice": {"amount": 300}}},
                   {"name": "Apples", "filled": {"quantity": 1, "weightGrams": 750, "unitPrice": {"amount": 200}}}],
                 "goodsTotal": {"amount": 1400}, "deliveryFee": {"amount": 400},
                 "total": {"amount": 1800, "currency": "CNY"}}""".formatted(scenario.storeId()));

        assertThat(retryUntilEnd(accepted)).isEqualTo("sent");
        UUID changed = publishEdited("order.accepted.v1", data -> data.put("changedAt", in(Duration.ZERO)));
        awaitPublished(changed);

        assertThat(states(changed)).isEmpty();
        assertThat(weChatRequests()).hasSize(1);
        assertThat(mails()).hasSize(1);
        assertThat(mails().getFirst().getSubject()).isEqualTo("Order #12 confirmed: Daybreak");
        assertThat(String.valueOf(mails().getFirst().getContent()).replace("CN¥", "¥"))
                .containsSubsequence(
                        "The store changed an item",
                        "Seller: Daybreak Ltd, Daybreak, 1 Market St",
                        "HRB 7",
                        "Delivery: 23 Nov, 18:12",
                        "2 × Tea: ¥10.00",
                        "1 × Oat milk: ¥3.00",
                        "750 g Apples: ¥2.00",
                        "subsidy: -¥1.00",
                        "Delivery fee: ¥4.00",
                        "tax: ¥18.00",
                        "Version 3",
                        "/legal/?version=3")
                .doesNotContain("× Milk");
    }

    @Test
    void confirmsABookingAndAPickupByEmailOnly() throws Exception {
        members(party, Map.of("userId", resident.subject(), "language", "zh", "email", email, "openid", openid));
        String period = "\"start\": \"2026-11-24T02:00:00Z\", \"end\": \"2026-11-24T04:00:00Z\"";
        MessageProviders.respond("/v1/bookings/" + scenario.orderId(), """
                {"facilityId": "f1", %s, "lines": [{"resourceId": "r1", "quantity": 1}], "deskCode": "SECRET",
                 "charges": {"fee": {"amount": 2000, "currency": "CNY"}, "deposit": {"amount": 5000, "currency": "CNY"}}}
                """.formatted(period));
        MessageProviders.respond("/v1/facilities/f1", "{\"name\": \"社区中心\"}");
        MessageProviders.respond("/v1/resources/r1", "{\"name\": \"厨房\"}");
        MessageProviders.respond("/v1/pickups/" + scenario.orderId(), """
                {"window": {%s}, "address": "SECRET", "lines": [{"name": "沙发", "quantity": 1, "price": {"amount": 3000}}],
                 "price": {"amount": 4000, "currency": "CNY"}, "credit": {"amount": 0}}""".formatted(period));

        awaitEnd(publishEdited("booking.confirmed.v1", data -> data.remove("reason")));
        awaitEnd(publishEdited("recycling.pickup_booked.v1", data -> data.remove("byOperator")));

        assertThat(mails().getFirst().getSubject()).startsWith("预约已确认：社区中心");
        assertThat(String.valueOf(mails().getFirst().getContent()))
                .contains("1 × 厨房", "20.00", "押金", "50.00")
                .doesNotContain("SECRET", "/legal/");
        assertThat(String.valueOf(mails().getLast().getContent()))
                .containsSubsequence("1 × 沙发", "30.00", "搬运费", "10.00", "合计", "40.00")
                .doesNotContain("SECRET");
        assertThat(weChatRequests()).isEmpty();
    }

    @Test
    void sendsTheLinkToAReceiptByEmailOnly() throws Exception {
        residentHasEveryContact();
        PushBrowser browser = subscribe(resident, "resident", "en");
        publish(scenario, "order.placed.v1");

        assertThat(awaitEnd(publish(scenario, "order.completed.v1"))).isEqualTo("sent");

        assertThat(browser.requests()).isEmpty();
        assertThat(weChatRequests()).isEmpty();
        assertThat(mails().getFirst().getSubject()).startsWith("Recibo da encomenda · 20");
        assertThat(String.valueOf(mails().getFirst().getContent()))
                .contains("/resident/receipt/?order=" + scenario.orderId());
    }

    @Test
    void skipsTheChannelsThatAUserTurnedOff() throws Exception {
        residentHasEveryContact();
        PushBrowser browser = subscribe(resident, "resident", "en");
        api.as(resident).put(PREFERENCES, Map.of("disabled", List.of("sms", "push", "wechat")));

        assertThat(awaitEnd(remind())).isEqualTo("sent");

        JsonNode preferences = api.as(resident).get(PREFERENCES).json();
        assertThat(preferences.path("available")).hasSize(4);
        assertThat(preferences.path("disabled")).isEqualTo(Scenario.json("[\"push\", \"wechat\", \"sms\"]"));
        assertThat(browser.requests()).isEmpty();
        assertThat(weChatRequests()).isEmpty();
        assertThat(smsRequests()).isEmpty();
        assertThat(mails()).hasSize(1);
        assertThat(mails().getFirst().getSubject()).isEqualTo("Lembrete de reserva");
        assertThat(String.valueOf(mails().getFirst().getContent()))
                .contains(
                        "A sua reserva começa a", "/resident/borrow/#/booking/" + scenario.orderId(), "/resident/me/");
    }

    @Test
    void sendsAnEmailWithTheCitysLetterhead() throws Exception {
        var person = Map.of("userId", resident.subject(), "language", "en", "email", email);
        var letterhead = Map.of("name", "Harbor", "footer", "Harbor Inc.", "fieldOfTheNextRelease", "x");
        HTTP.stubFor(get(urlPathEqualTo(MessageProviders.REACH))
                .withQueryParam("party", equalTo(party))
                .willReturn(okJson(JsonMapper.shared()
                        .writeValueAsString(Map.of("people", List.of(person), "letterhead", letterhead)))));

        assertThat(awaitEnd(remind())).isEqualTo("sent");

        assertThat(mails().getFirst().getFrom()[0].toString()).startsWith("Harbor <");
        assertThat(String.valueOf(mails().getFirst().getContent())).contains("Harbor Inc.");
    }

    @Test
    void retriesOnlyWhatFailedAndNeverAnSmsWithAnUnknownOutcome() {
        residentHasOnlyAPhone();
        PushBrowser working = subscribe(resident, "resident", "en");
        PushBrowser failing = subscribe(resident, "resident", "en");
        HTTP.stubFor(post(failing.path).willReturn(status(503)));
        smsResponds(aResponse().withFault(Fault.MALFORMED_RESPONSE_CHUNK));
        UUID event = remind();
        awaitOutcome(event, "push", "later");

        HTTP.stubFor(post(failing.path).willReturn(status(201).withBody("accepted")));

        assertThat(retryUntilEnd(event)).isEqualTo("sent");
        assertThat(failing.requests()).hasSizeGreaterThan(1);
        assertThat(outcomes(event, "push")).containsExactly("sent", "sent");
        assertThat(working.requests()).hasSize(1);
        assertThat(smsRequests()).hasSize(1);
    }

    /// The provider holds the response, so the database is as a crash during the call would leave it.
    @Test
    void doesNotResendAnSmsAfterItsLeaseHasExpired() {
        residentHasOnlyAPhone();
        smsResponds(okJson("{\"Code\": \"OK\"}").withFixedDelay(3000));
        UUID event = remind();
        await().until(() -> !smsRequests().isEmpty());

        jdbc.sql("update message set due_at = created_at where event_id = :id and state = 'pending'")
                .param("id", event)
                .update();
        retryUntilEnd(event);

        assertThat(smsRequests()).hasSize(1);
    }

    @Test
    void retriesARateLimitedSmsAndSurvivesAnOutageOfIdentityService() {
        HTTP.stubFor(get(urlPathEqualTo(MessageProviders.REACH))
                .withQueryParam("party", equalTo(party))
                .willReturn(status(503)));
        smsResponds(okJson("{\"Code\": \"isv.BUSINESS_LIMIT_CONTROL\"}"));
        UUID event = remind();
        awaitRetry(event);

        residentHasOnlyAPhone();
        await().until(() -> {
            skipPause();
            return outcomes(event, "sms").contains("later");
        });
        smsResponds(okJson("{\"Code\": \"OK\"}"));

        assertThat(retryUntilEnd(event)).isEqualTo("sent");
    }

    @Test
    void dropsAMessageAtItsEndOrWhenItsBookingIsCancelled() {
        residentHasOnlyAPhone();
        smsResponds(okJson("{\"Code\": \"isv.BUSINESS_LIMIT_CONTROL\"}"));
        UUID cancelled = remind();
        awaitOutcome(cancelled, "sms", "later");
        awaitPublished(publish(scenario, "booking.cancelled.v1"));
        assertThat(retryUntilEnd(cancelled)).isEqualTo("obsolete");

        UUID late = remind();
        awaitOutcome(late, "sms", "later");
        awaitRetry(late);
        clock.advance(Duration.ofHours(2));

        assertThat(retryUntilEnd(late)).isEqualTo("expired");
    }

    @Test
    void storesNoMessageForADeliveredOrderATestOrderOrAnEventThatCameTooLate() {
        Scenario pickup = scenario.another();
        Scenario test = scenario.another();
        publishEdited("order.placed.v1", data -> data.put("fulfilment", "delivery"));
        UUID forDelivery = publish(scenario, "order.ready.v1");
        sender.send("/order-service", "order.placed.v1", pickup.orderId(), 1, pickupOrder(pickup));
        UUID forPickup = publish(pickup, "order.ready.v1");
        publishTest(test, "order.placed.v1", 1, pickupOrder(test));
        UUID forTest = publishTest(test, "order.ready.v1", 2, test.data("order.ready.v1"));
        UUID tooLate = publishEdited(REMINDED, data -> data.put("start", in(Duration.ofMinutes(-1))));
        UUID incomplete =
                publishEdited("cell.opened.v1", data -> data.put("use", "drop").remove("expiresAt"));

        assertThat(awaitEnd(forPickup)).isEqualTo("undelivered");
        for (UUID event : List.of(forDelivery, forTest, tooLate, incomplete)) {
            awaitPublished(event);
            assertThat(states(event)).isEmpty();
        }
    }

    @Test
    void storesNoReadyMessageForAnOrderAtAVendingMachine() {
        publishEdited("order.placed.v1", data -> data.put("fulfilment", "pickup"));
        awaitPublished(publishEdited("order.accepted.v1", data -> data.put("unattended", true)));

        UUID ready = publish(scenario, "order.ready.v1");

        awaitPublished(ready);
        assertThat(states(ready)).isEmpty();
    }

    @Test
    void deletesASubscriptionThatItsPushServiceHasEnded() {
        members(party, Map.of("userId", resident.subject(), "language", "en"));
        HTTP.stubFor(post(subscribe(resident, "resident", "en").path).willReturn(status(404)));
        HTTP.stubFor(post(subscribe(resident, "resident", "en").path).willReturn(status(410)));
        HTTP.stubFor(post(subscribe(resident, "resident", "pt").path).willReturn(status(403)));

        assertThat(awaitEnd(remind())).isEqualTo("undelivered");

        assertThat(record().path("pushSubscriptions"))
                .singleElement()
                .satisfies(kept -> assertThat(kept.path("language").asString()).isEqualTo("pt"));
    }

    @Test
    void givesABrowserToItsLastUserAndLimitsAUsersBrowsers() {
        PushBrowser shared = subscribe(resident, "resident", "en");
        Caller next = Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID());
        api.as(next).put(SUBSCRIPTIONS, shared.subscription("resident", "en"));
        assertThat(record().has("pushSubscriptions")).isFalse();

        for (int device = 0; device < 21; device++) {
            subscribe(resident, "resident", "en");
        }
        assertThat(record().path("pushSubscriptions")).hasSize(20);

        api.as(resident).delete(SUBSCRIPTIONS);
        assertThat(record().has("pushSubscriptions")).isFalse();
    }

    @Test
    void refusesInvalidSubscriptionsAndPreferences() {
        Map<String, String> badKey = new PushBrowser().subscription("resident", "en");
        badKey.put("p256dh", "AAAA");
        Map<String, String> badUrl =
                PushBrowser.subscriptionAt(MessageProviders.url().replace("http:", "ftp:"));

        for (Map<String, String> invalid : List.of(badKey, badUrl)) {
            assertThat(api.as(resident).put(SUBSCRIPTIONS, invalid).code()).isEqualTo("push_subscription_invalid");
        }
        for (String disabled : List.of("[null]", "[\"fax\"]")) {
            assertThat(api.as(resident)
                            .put(PREFERENCES, Scenario.json("{\"disabled\": " + disabled + "}"))
                            .status())
                    .isEqualTo(400);
        }
    }

    @Test
    void erasesMessagesSubscriptionsAndPreferencesWithTheResident() {
        residentHasOnlyAPhone();
        PushBrowser browser = subscribe(resident, "resident", "en");
        api.as(resident).put(PREFERENCES, Map.of("disabled", List.of("email")));
        awaitEnd(remind());
        assertThat(record().propertyNames()).contains("notifications", "pushSubscriptions", "disabledChannels");
        assertThat(record().toString()).doesNotContain(browser.path);
        UUID erasureId = UUID.randomUUID();

        sender.send(
                "/order-service",
                "resident.erased.v1",
                erasureId,
                1,
                Map.of("erasureId", erasureId, "residentId", scenario.residentId(), "erasedAt", in(Duration.ZERO)));
        published.await("resident.forgotten_by_webhook.v1", erasureId);

        assertThat(api.as(resident)
                        .put(SUBSCRIPTIONS, browser.subscription("resident", "en"))
                        .status())
                .isEqualTo(403);
        assertThat(record().propertyNames()).containsExactly("endpoints", "events");
    }

    private void residentHasEveryContact() {
        members(
                party,
                Map.of(
                        "userId",
                        resident.subject(),
                        "language",
                        "pt",
                        "phone",
                        "+86" + phone,
                        "email",
                        email,
                        "openid",
                        openid));
    }

    private void residentHasOnlyAPhone() {
        members(party, Map.of("userId", resident.subject(), "language", "zh", "phone", "+86" + phone));
    }

    private static void members(String of, Map<String, ?> person) {
        HTTP.stubFor(get(urlPathEqualTo(MessageProviders.REACH))
                .withQueryParam("party", equalTo(of))
                .willReturn(okJson(JsonMapper.shared().writeValueAsString(Map.of("people", List.of(person))))));
    }

    private void smsResponds(ResponseDefinitionBuilder response) {
        HTTP.stubFor(post(urlPathEqualTo(MessageProviders.SMS))
                .withQueryParam("PhoneNumbers", equalTo(phone))
                .willReturn(response));
    }

    private PushBrowser subscribe(Caller user, String app, String language) {
        PushBrowser browser = new PushBrowser();
        ApiResponse saved = api.as(user).put(SUBSCRIPTIONS, browser.subscription(app, language));
        assertThat(saved.status()).as(saved.body()).isEqualTo(200);
        return browser;
    }

    private UUID remind() {
        return publishEdited(REMINDED, data -> data.put("start", in(Duration.ofHours(2))));
    }

    private UUID publishTest(Scenario order, String type, int sequence, ObjectNode data) {
        return sender.send(
                "/order-service",
                "sandbox.told.v1",
                order.orderId(),
                sequence,
                Map.of(
                        "orderId",
                        order.orderId(),
                        "type",
                        type,
                        "source",
                        "/order-service",
                        "subject",
                        order.orderId(),
                        "sequence",
                        sequence,
                        "data",
                        data.toString()));
    }

    private static ObjectNode pickupOrder(Scenario order) {
        return order.data("order.placed.v1").put("fulfilment", "pickup");
    }

    private String in(Duration time) {
        return clock.instant().plus(time).toString();
    }

    private void awaitPublished(UUID event) {
        await().until(() -> api.as(resident).get("/v1/events/" + event).status() == 200);
    }

    private String awaitEnd(UUID event) {
        return await().until(() -> states(event), NotificationsIT::hasEnded).getFirst();
    }

    private String retryUntilEnd(UUID event) {
        return await().until(
                        () -> {
                            skipPause();
                            return states(event);
                        },
                        NotificationsIT::hasEnded)
                .getFirst();
    }

    private static boolean hasEnded(List<String> states) {
        return !states.isEmpty() && !states.contains("pending");
    }

    /// Makes the resident's waiting messages due now, and keeps later retry delays short. A message that is being
    /// sent keeps its lease.
    private void skipPause() {
        Instant now = clock.instant();
        jdbc.sql("""
                        update message set due_at = :now, leases = least(leases, 1)
                        where party = :party and due_at < :soon
                        """)
                .param("now", Row.utc(now))
                .param("soon", Row.utc(now.plusSeconds(60)))
                .param("party", party)
                .update();
        steps.wakeAfterCommit();
    }

    /// Waits until a step has run and scheduled a retry, which is due sooner than a lease ends.
    private void awaitRetry(UUID event) {
        await().until(() ->
                jdbc.sql("select count(*) from message where event_id = :id and leases > 0 and due_at < :soon")
                                .param("id", event)
                                .param("soon", Row.utc(clock.instant().plusSeconds(60)))
                                .query(Long.class)
                                .single()
                        == 1);
    }

    private void awaitOutcome(UUID event, String channel, String outcome) {
        await().until(() -> outcomes(event, channel).contains(outcome));
    }

    private List<String> states(UUID event) {
        return jdbc.sql("select state from message where event_id = :id")
                .param("id", event)
                .query(Row.to(row -> row.text("state")))
                .list();
    }

    private List<String> outcomes(UUID event, String channel) {
        return jdbc.sql("""
                        select outcome from message_attempt join message on message.id = message_id
                        where event_id = :id and channel = :channel
                        """)
                .param("id", event)
                .param("channel", channel)
                .query(Row.to(row -> row.text("outcome")))
                .list();
    }

    private double attempts(String channel, String outcome) {
        return meters.counter("yike.notifications.attempts", "channel", channel, "outcome", outcome)
                .count();
    }

    private static List<String> titles(PushBrowser browser) {
        return browser.payloads().stream()
                .map(payload -> payload.path("title").asString())
                .toList();
    }

    private static List<String> paths(PushBrowser browser) {
        return browser.payloads().stream()
                .map(payload -> payload.path("path").asString())
                .toList();
    }

    private List<LoggedRequest> smsRequests() {
        return HTTP.findAll(
                postRequestedFor(urlPathEqualTo(MessageProviders.SMS)).withQueryParam("PhoneNumbers", equalTo(phone)));
    }

    private List<LoggedRequest> weChatRequests() {
        return HTTP.findAll(
                postRequestedFor(urlPathEqualTo(MessageProviders.WECHAT)).withRequestBody(containing(openid)));
    }

    private List<MimeMessage> mails() {
        return Arrays.asList(MAIL.getReceivedMessagesForDomain(email));
    }

    private JsonNode record() {
        return api.as(Tokens.service())
                .get("/v1/residents/" + scenario.residentId() + "/record")
                .json();
    }
}
