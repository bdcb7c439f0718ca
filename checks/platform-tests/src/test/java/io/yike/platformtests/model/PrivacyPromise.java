package io.yike.platformtests.model;

import static io.yike.platformtests.model.District.OPERATOR;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.District.Resident;
import io.yike.platformtests.model.Sale.Kind;
import io.yike.platformtests.model.ServiceApi.Response;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Each party sees only its own fields, in the API and in its events. Responses are searched for the private values,
/// so that a new field cannot reveal them unnoticed. At its counter, a store is the buyer and sees the whole order.
record PrivacyPromise(District district) {

    private static final String A_STORE = "a store";

    void check(Sale sale) {
        if (sale.is("offered", "ready") || sale.kind == Kind.TEST) {
            return;
        }
        ServiceApi orders = district.services.orders;
        String part =
                sale.path() + district.anyOf(List.of("", "", "/events", "/events", "/routing", "/money", "/hand-over"));
        if (!sale.isStoresOwn()) {
            assertHidden(orders.get(sale.shop.party(), part), "its store", hiddenFromStores());
        }
        if (sale.quote.has("subsidy") || sale.seen.has("programmeId")) {
            assertHidden(orders.get(district.office, part), "the office", hiddenFromOffice());
        }
        Resident neighbour = district.anyOf(district.residents);
        Shop otherShop = sale.kind == Kind.MACHINE ? district.grocer : district.machine;
        String stranger = neighbour.equals(sale.resident) ? otherShop.party() : neighbour.party();
        assertThat(orders.get(stranger, part).status())
                .as("%s is hidden from others", sale)
                .isIn(403, 404);
    }

    void checkAtEnd() {
        for (Shop shop : district.shops()) {
            assertHidden(
                    district.services.stores.get(shop.party(), shop.path() + "/offers"), A_STORE, hiddenFromStores());
            checkEvents(shop.party(), A_STORE, hiddenFromStores());
        }
        for (String id : residentIds()) {
            JsonNode found = district.services
                    .orders
                    .get(district.grocer.party(), "/v1/orders?residentId=" + id)
                    .ok();
            assertThat(found.path("items")
                            .valueStream()
                            .map(order -> order.path("kind").asString()))
                    .as("A store cannot search for a resident's own orders")
                    .doesNotContain("routed");
        }
        checkEvents(district.office, "the office", hiddenFromOffice());
        checkEvents(district.platform, "another platform", residentIds());
        for (Sale sale : district.sales) {
            if (sale.resident != null && district.erased.contains(sale.resident)) {
                assertHidden(
                        district.services.orders.get(OPERATOR, sale.path()), "anyone after an erasure", contacts());
            }
        }
    }

    private void checkEvents(String party, String reader, List<String> secrets) {
        String cursor = "";
        Response page;
        do {
            page = district.services.webhooks.get(party, "/v1/events?limit=100" + cursor);
            assertHidden(page, reader, secrets);
            cursor = "&cursor=" + URLEncoder.encode(page.ok().path("nextCursor").asString(), UTF_8);
        } while (!page.body().path("items").isEmpty());
    }

    private void assertHidden(Response response, String reader, List<String> secrets) {
        JsonNode body = response.body();
        for (JsonNode item : body.has("items") ? body.path("items") : List.of(body)) {
            String subject = item.path("subject").asString("");
            if (reader.equals(A_STORE)
                    && district.sales.stream().anyMatch(sale -> sale.isStoresOwn() && sale.id.equals(subject))) {
                continue;
            }
            assertThat(item.toString())
                    .as("What %s sees of %s", reader, response.request())
                    .doesNotContain(secrets);
        }
    }

    private List<String> contacts() {
        var others = Stream.of(
                District.ADDRESS,
                Organisers.BAG_NAME,
                Organisers.DIRECTIONS,
                String.valueOf(district.home().get("lat")));
        return Stream.concat(District.RECIPIENT.values().stream(), others).toList();
    }

    private List<String> residentIds() {
        return Stream.concat(district.residents.stream(), district.leaving.stream())
                .map(Resident::id)
                .toList();
    }

    private List<String> hiddenFromOffice() {
        return Stream.concat(contacts().stream(), Stream.of("trackingUrl")).toList();
    }

    private List<String> hiddenFromStores() {
        return Stream.concat(hiddenFromOffice().stream(), residentIds().stream())
                .toList();
    }
}
