package io.yike.demo.city.load;

import io.yike.cli.ClientCredentials;
import io.yike.contracts.order.model.PriceJson;
import io.yike.demo.city.Canteen;
import io.yike.demo.city.Parallel;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.Shop;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// Lets residents race for the city's last vouchers during a load run. Six residents each tap twice for two vouchers.
/// Each winner shows the code at two tills at once. Every second winner first has an order cancelled, which returns
/// the voucher.
public final class VoucherRush implements SideLoad {

    private static final System.Logger LOG = System.getLogger(VoucherRush.class.getName());
    private static final Duration CAMPAIGN_INTERVAL = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final int MOST_POLLS = 120;
    private static final int RESIDENTS = 6;
    private static final int VOUCHERS = 2;
    private static final String SKU = "festival-rice";

    private record Resident(UUID id, ApiClient client) {}

    private final Town town;
    private final Shop shop;
    private final String label;
    private final List<Resident> residents;
    private final Map<UUID, UUID> issued = new ConcurrentHashMap<>();
    private final AtomicInteger tooLate = new AtomicInteger();
    private final AtomicInteger spent = new AtomicInteger();
    private final AtomicInteger spentAlready = new AtomicInteger();

    private VoucherRush(Town town, Shop shop, String label, List<Resident> residents) {
        this.town = town;
        this.shop = shop;
        this.label = label;
        this.residents = residents;
    }

    /// Creates the residents, and runs the first campaign.
    ///
    /// @throws ApiException if no resident lost the race for a voucher, or no till the race to take one
    static VoucherRush start(Town town, Connection connection, String label) {
        Shop shop = CanteenRush.shop(town);
        var rice = Map.of("name", "Festival rice", "price", price(1_501), "onHand", 9_000);
        town.storeClientOf(shop)
                .put("/v1/stores/" + town.storeId(shop) + "/items/" + SKU, rice, JsonNode.class)
                .get();
        Canteen canteen = Canteen.open(town, shop, label);
        List<Resident> residents = Parallel.map(
                IntStream.range(0, RESIDENTS).boxed().toList(),
                RESIDENTS,
                number -> newCustomer(canteen, connection, label + "-resident-" + number));
        var rush = new VoucherRush(town, shop, label, residents);
        rush.runCampaign(0);
        if (rush.tooLate.get() == 0 || rush.spentAlready.get() == 0) {
            throw new ApiException("the vouchers were not contested: " + rush.summary());
        }
        return rush;
    }

    /// Returns the residents by the ids of the vouchers that they were given.
    public Map<UUID, UUID> issued() {
        return Map.copyOf(issued);
    }

    @Override
    public void repeatWhile(BooleanSupplier condition) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int next = 1; town.waits().wait(CAMPAIGN_INTERVAL) && condition.getAsBoolean(); next++) {
                int number = next;
                threads.execute(() -> runIgnoringApiErrors(() -> runCampaign(number)));
            }
        }
    }

    @Override
    public String summary() {
        return "%d vouchers issued and %d requests too late; %d sales with a voucher, and %d refused because it was used"
                .formatted(issued.size(), tooLate.get(), spent.get(), spentAlready.get());
    }

    /// Creates a resident who has had a lunch. A completed order takes the place of a verified phone number.
    private static Resident newCustomer(Canteen canteen, Connection connection, String key) {
        Town town = canteen.town();
        UUID id = UUID.randomUUID();
        var form = Map.of("name", key, "roles", List.of("resident"), "parties", List.of("resident:" + id));
        JsonNode client =
                town.operator().post("/v1/clients", key, form, JsonNode.class).get();
        String lunch = "/v1/orders/"
                + canteen.order(key, canteen.enrol(id, "Customer", key), true)
                        .get()
                        .getOrderId();
        for (int polls = 0; !town.operator().get(lunch, JsonNode.class).get().has("endedAt"); polls++) {
            if (polls == MOST_POLLS || !town.waits().wait(POLL_INTERVAL)) {
                throw new ApiException("a resident's first order did not end");
            }
        }
        var credentials = new ClientCredentials(
                client.path("clientId").asString(), client.path("clientSecret").asString());
        return new Resident(id, new ApiClient(connection, credentials));
    }

    private void runCampaign(int number) {
        LocalDate today = LocalDate.ofInstant(town.clock().instant(), StoreRequests.ZONE);
        var terms = Map.of(
                "title", "Festival voucher " + number,
                "payer", "city",
                "amount", price(500),
                "minimum", price(3_000),
                "quantity", VOUCHERS,
                "storeIds", List.of(town.storeId(shop)),
                "from", today.toString(),
                "until", today.plusDays(1).toString(),
                "customersOnly", true);
        String campaignId = town.operator()
                .post("/v1/campaigns", label + "-campaign-" + number, terms, JsonNode.class)
                .get()
                .path("campaignId")
                .asString();
        try (var taps = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int tap = 0; tap < 2 * RESIDENTS; tap++) {
                Resident resident = residents.get(tap % RESIDENTS);
                taps.execute(() -> runIgnoringApiErrors(() -> takeAndSpend(resident, campaignId)));
            }
        }
    }

    private void takeAndSpend(Resident resident, String campaignId) {
        var taken = resident.client().post("/v1/campaigns/" + campaignId + "/coupons", Map.of(), JsonNode.class);
        if (taken.refusedWith("none_left")) {
            tooLate.incrementAndGet();
            return;
        }
        UUID couponId = UUID.fromString(taken.get().path("couponId").asString());
        if (issued.putIfAbsent(couponId, resident.id()) != null) {
            return;
        }
        String code = resident.client()
                .post("/v1/coupons/" + couponId + "/code", Map.of(), JsonNode.class)
                .get()
                .path("code")
                .asString();
        if (residents.indexOf(resident) % 2 == 0
                && sell(couponId + "-left", code, false) instanceof Success<JsonNode>(var order, var _)) {
            town.storeClientOf(shop)
                    .post(
                            "/v1/orders/" + order.path("orderId").asString() + "/cancel",
                            couponId + "-cancel",
                            Map.of("reason", "changed_mind"),
                            JsonNode.class);
        }
        try (var tills = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String till : List.of("-first", "-second")) {
                tills.execute(() -> runIgnoringApiErrors(() -> sell(couponId + till, code, true)));
            }
        }
    }

    /// Sells two bags of rice at the counter, for cash.
    private ApiResult<JsonNode> sell(String key, String code, boolean handedOver) {
        ApiClient till = town.storeClientOf(shop);
        Map<String, Object> sale = new HashMap<>(Map.of(
                "kind",
                "counter",
                "storeId",
                town.storeId(shop),
                "fulfilment",
                "pickup",
                "lines",
                List.of(Map.of("sku", SKU, "quantity", 2))));
        String quoteId = till.post("/v1/quotes", key, sale, JsonNode.class)
                .get()
                .path("quoteId")
                .asString();
        sale.putAll(Map.of(
                "quoteId", quoteId, "couponCode", code, "handedOver", handedOver, "payment", Map.of("method", "cash")));
        var answer = till.post("/v1/orders", key, sale, JsonNode.class);
        if (answer instanceof Success) {
            spent.incrementAndGet();
        } else if (answer.refusedWith("coupon_not_usable")) {
            spentAlready.incrementAndGet();
        }
        return answer;
    }

    private static PriceJson price(long fen) {
        return new PriceJson(fen, StoreRequests.CURRENCY);
    }

    private static void runIgnoringApiErrors(Runnable requests) {
        try {
            requests.run();
        } catch (ApiException failure) {
            LOG.log(Level.WARNING, "A request for a voucher failed: {0}", failure.getMessage());
        }
    }
}
