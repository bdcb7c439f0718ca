package io.yike.demo.city.samples;

import io.yike.cli.engine.Folders;
import io.yike.contracts.identity.model.NewOrganisationJson;
import io.yike.contracts.identity.model.OrganisationJson;
import io.yike.contracts.identity.model.OrganisationKindJson;
import io.yike.contracts.identity.model.RoleJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.store.model.StoreJson;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.Players;
import io.yike.demo.city.Registry;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.StoreTerminal;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.load.Workloads;
import io.yike.demo.city.setup.Clients;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A retailer with its own app: a platform and a chain under one ID. Its three branches take only its own orders.
record SampleRetailer(Workloads city, Registry registry, StackAddresses stack) {

    /// The key of its organisation and of its client in the registry.
    private static final String KEY = "Daily Fresh";

    private static final Name NAME = new Name("每日鲜", KEY);
    private static final List<Name> BRANCHES = List.of(
            new Name("每日鲜一号店", "Daily Fresh 1"),
            new Name("每日鲜二号店", "Daily Fresh 2"),
            new Name("每日鲜三号店", "Daily Fresh 3"));
    private static final double DEGREES_APART = 0.002;
    private static final int REACH_METRES = 2_000;
    private static final int LOAD_CAP = 20;
    private static final String CATALOGUE = """
            branch,sku,name,secondName,category,price,onHand
            ,df-rice,五常大米 2 kg,Wuchang rice 2 kg,粮油,1500,
            ,df-eggs,鲜鸡蛋 10 枚,Ten fresh eggs,蛋奶,1280,
            001,df-rice,,,,,200
            001,df-eggs,,,,,200
            002,df-rice,,,,1400,200
            002,df-eggs,,,,,200
            003,df-rice,,,,,200
            """;

    /// Creates what is missing.
    void create() throws IOException {
        registry.once("sample retailer", this::register);
        UUID id = registry.getId(KEY);
        Clients.load(city.town().operator(), registry, name -> "sample-" + id)
                .ensureClient(
                        KEY, id, List.of(RoleJson.PLATFORM, RoleJson.CHAIN), List.of("platform:" + id, "chain:" + id));
        for (int number = 1; number <= BRANCHES.size(); number++) {
            Shop shop = shop(number);
            String reference = "00" + number;
            registry.once("sample branch " + reference, () -> register(shop, reference));
        }
        registry.once(
                "sample catalogue",
                () -> app().postText(
                                "/v1/chains/" + id + "/imports?priceUnit=minor",
                                "sample-catalogue",
                                "text/csv",
                                CATALOGUE,
                                JsonNode.class)
                        .get());
        // The guides read the demo's credentials from this file.
        var values = (ObjectNode) JsonMapper.shared().readTree(stack.docs());
        var client = registry.getClient(KEY);
        Folders.writePrivate(
                stack.docs(),
                values.put("retailer", client.clientId() + ":" + client.clientSecret())
                        .toString());
    }

    void startClerks() {
        var app = app();
        for (int number = 1; number <= BRANCHES.size(); number++) {
            Shop shop = shop(number);
            city.people()
                    .execute(new StoreTerminal(
                            city.town(),
                            registry.getId(shop.key()),
                            shop,
                            app,
                            city.workforce().recipients(),
                            city.people()));
        }
    }

    /// Places the retailer's first order, unless an earlier start has.
    void sell() {
        registry.once("sample order of the retailer", () -> order(app()));
    }

    private ApiClient app() {
        return new ApiClient(city.connection(), registry.getClient(KEY));
    }

    private void register() {
        ApiClient operator = city.town().operator();
        var form = new NewOrganisationJson(OrganisationKindJson.CHAIN, NAME.zh())
                .secondName(NAME.en())
                .platformAndChain(true);
        UUID id = operator.post("/v1/organisations", "sample-retailer", form, OrganisationJson.class)
                .get()
                .getId();
        operator.put("/v1/payment-methods/platforms/" + id, Map.of("paidAlready", true), JsonNode.class)
                .get();
        registry.put(KEY, id);
    }

    /// The operator registers a branch, because its licence needs an operator anyway.
    private void register(Shop shop, String reference) {
        var profile = StoreRequests.profile(shop, registry.getId(KEY))
                .legalName(NAME.zh() + "商贸有限公司 " + KEY + " Ltd")
                .reference(reference)
                .chainOnly(true);
        registry.put(
                shop.key(),
                city.town()
                        .operator()
                        .post("/v1/stores", "sample-branch-" + reference, profile, StoreJson.class)
                        .get()
                        .getId());
    }

    /// Places an order that the buyer has paid in the retailer's app, which leaves accounts to settle together.
    private void order(ApiClient app) {
        var home = Players.home(city.town().district());
        Map<String, Object> price = Map.of("amount", 1500, "currency", StoreRequests.CURRENCY);
        Map<String, Object> order = Map.of(
                "ownStores", true,
                "fulfilment", "delivery",
                "lines", List.of(Map.of("sku", "df-rice", "quantity", 2, "unitPrice", price)),
                "destination", Map.of("point", StoreRequests.point(home.point()), "address", home.text()),
                "recipient", Map.of("name", new Name("周宁", "Zhou Ning").local(), "phone", "+8619900800000"),
                "payment", Map.of("method", "provider", "paidAlready", true));
        city.workforce()
                .recipients()
                .expect(app.post("/v1/orders", "sample-own-order", order, OrderJson.class)
                        .get()
                        .getOrderId());
    }

    private Shop shop(int number) {
        var district = city.town().district();
        var home = Players.home(district).point();
        Name name = BRANCHES.get(number - 1);
        return new Shop(
                name.en(),
                name,
                Shop.Chain.LANTERN,
                district.streets().homeNear(new Coordinate(home.latitude() + number * DEGREES_APART, home.longitude())),
                Set.of(),
                List.of(),
                Set.of(),
                Duration.ofMinutes(3),
                LOAD_CAP,
                true,
                new Shop.Reach.Radius(REACH_METRES),
                List.of(),
                new Shop.Behaviour(0, 0, 0, Duration.ZERO));
    }
}
