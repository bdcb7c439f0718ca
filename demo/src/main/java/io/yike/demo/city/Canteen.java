package io.yike.demo.city;

import io.yike.contracts.identity.model.NewOrganisationJson;
import io.yike.contracts.identity.model.OrganisationJson;
import io.yike.contracts.identity.model.OrganisationKindJson;
import io.yike.contracts.order.model.BasketLineJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.KindJson;
import io.yike.contracts.order.model.MemberDetailsJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.PaymentInstructionJson;
import io.yike.contracts.order.model.PaymentMethodJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.contracts.order.model.ProgrammeJson;
import io.yike.contracts.order.model.ProgrammeMemberJson;
import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.Shop;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// A shop's counter that serves a set lunch under a meal programme. The lunch is a separate item that only the
/// programme sells, so the shop's other stock and its catalogue do not change.
public record Canteen(Town town, Shop shop, UUID programmeId) {

    public static final String SKU = "set-lunch";
    private static final Name LUNCH = new Name("两荤一素午餐", "Set lunch");
    private static final Name MENU = new Name(
            "红烧鸡块、番茄炒蛋、清炒时蔬，配米饭和例汤。\n口味：少油少盐\n过敏原：蛋、大豆",
            "Braised chicken, tomato and egg, greens, rice and soup.\nDiet: Low in oil and salt\nAllergens: Egg, soy");
    private static final Name OFFICE = new Name("街道为老服务中心", "Office for older people");
    private static final Name PROGRAMME = new Name("长者助餐", "Lunch for older people");
    private static final long PRICE_FEN = 1_200;
    private static final long SUBSIDY_FEN = 700;
    private static final int LUNCHES_PER_HOUSEHOLD = 2;
    private static final int STOCK = 9_000;

    /// Creates the lunch item, the sponsoring office and the programme.
    ///
    /// @param key the prefix of the idempotency keys, so that a repeated call creates nothing twice
    public static Canteen open(Town town, Shop shop, String key) {
        var storeId = town.storeId(shop);
        var price = new PriceJson(PRICE_FEN, StoreRequests.CURRENCY);
        town.storeClientOf(shop)
                .put(
                        "/v1/stores/" + storeId + "/items/" + SKU,
                        Map.of(
                                "name",
                                LUNCH.zh(),
                                "secondName",
                                LUNCH.en(),
                                "picture",
                                "goods/lunch/orange",
                                "details",
                                MENU.zh(),
                                "secondDetails",
                                MENU.en(),
                                "price",
                                price,
                                "onHand",
                                STOCK,
                                "kept",
                                true),
                        JsonNode.class)
                .get();
        var office = new NewOrganisationJson(OrganisationKindJson.PLATFORM, OFFICE.zh()).secondName(OFFICE.en());
        var terms = Map.of(
                "name",
                PROGRAMME.zh(),
                "secondName",
                PROGRAMME.en(),
                "platformId",
                town.operator()
                        .post("/v1/organisations", key + "-office", office, OrganisationJson.class)
                        .get()
                        .getId(),
                "storeIds",
                List.of(storeId),
                "from",
                LocalDate.ofInstant(town.clock().instant(), StoreRequests.ZONE)
                        .withDayOfYear(1)
                        .toString(),
                "period",
                "day",
                "goods",
                List.of(Map.of(
                        "sku",
                        SKU,
                        "name",
                        LUNCH.zh(),
                        "secondName",
                        LUNCH.en(),
                        "mostPieces",
                        LUNCHES_PER_HOUSEHOLD,
                        "priceAtMost",
                        price)));
        var programme = town.operator()
                .post("/v1/programmes", key + "-terms", terms, ProgrammeJson.class)
                .get();
        return new Canteen(town, shop, programme.getProgrammeId());
    }

    /// Enrols a resident in the meal programme, and returns the code of the member's card.
    public String enrol(UUID residentId, String name, String household) {
        var details = new MemberDetailsJson(name)
                .household(household)
                .subsidy(new PriceJson(SUBSIDY_FEN, StoreRequests.CURRENCY));
        var member = town.operator()
                .put("/v1/programmes/" + programmeId + "/members/" + residentId, details, ProgrammeMemberJson.class)
                .get();
        return Objects.requireNonNull(member.getCard());
    }

    /// Orders one lunch at the counter, for cash.
    public ApiResult<OrderJson> order(String key, String card, boolean handedOver) {
        var form = new PlaceOrderRequestJson(
                        FulfilmentJson.PICKUP,
                        List.of(new BasketLineJson(SKU, 1).name(LUNCH.zh())),
                        new PaymentInstructionJson(PaymentMethodJson.CASH))
                .kind(KindJson.COUNTER)
                .storeId(town.storeId(shop))
                .card(card)
                .handedOver(handedOver);
        return town.storeClientOf(shop).post("/v1/orders", key, form, OrderJson.class);
    }
}
