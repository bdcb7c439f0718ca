package io.yike.platformtests.model;

import static io.yike.platformtests.model.District.OPERATOR;
import static io.yike.platformtests.model.District.money;
import static io.yike.platformtests.model.Sale.amount;
import static io.yike.platformtests.model.Sale.sku;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.District.Resident;
import io.yike.platformtests.model.ServiceApi.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The model of a district's campaigns, and what residents do with their coupons.
final class Coupons {

    private static final int QUANTITY = 2;

    /// Takes `amount` off goods that cost twice as much.
    ///
    /// @param payer `store`, `city` or the sponsor's account
    record Campaign(String path, String payer, long amount, List<Shop> shops, List<Coupon> coupons) {}

    /// A resident's coupon, with every order that it was put on.
    static final class Coupon {

        final String id;
        final Resident resident;
        final long amount;
        final List<Sale> sales = new ArrayList<>();

        Coupon(String id, Resident resident, long amount) {
            this.id = id;
            this.resident = resident;
            this.amount = amount;
        }
    }

    final List<Campaign> campaigns = new ArrayList<>();

    private final District district;
    private final ServiceApi orders;

    Coupons(District district) {
        this.district = district;
        this.orders = district.services.orders;
    }

    /// Adds a coupon to the request for an order, and returns it; null if the goods cost too little. The resident
    /// prefers a coupon that they have had before, and tries it even if it is used.
    @Nullable Coupon addTo(Map<String, Object> request, Resident resident, JsonNode quote) {
        Shop shop = district.findShop(quote.path("storeId").asString()).orElseThrow();
        long goods = goodsInStock(quote);
        List<Campaign> fitting = campaigns.stream()
                .filter(campaign -> campaign.shops().contains(shop) && 2 * campaign.amount() <= goods)
                .toList();
        Coupon coupon = findFree(fitting, resident)
                .or(() -> fitting.stream()
                        .flatMap(campaign -> take(campaign, resident).stream())
                        .findFirst())
                .or(() -> open(shop, goods).flatMap(campaign -> take(campaign, resident)))
                .orElse(null);
        if (coupon == null) {
            return null;
        }
        if (request.containsKey("kind")) {
            request.put("couponCode", requestCode(coupon).ok().path("code"));
        } else {
            request.putAll(Map.of("couponId", coupon.id, "onlyStoreId", shop.id));
        }
        request.put("totalAtMost", money(amount(quote, "total") - coupon.amount));
        return coupon;
    }

    /// Whether an order has the coupon: it is open, or its buyer is charged for goods.
    boolean isHeldBy(Sale sale) {
        return sale.isOpen() || goodsCharged(sale) > 0;
    }

    /// Returns what the buyer's receipt charges for goods, after refunds and without a cancellation fee.
    long goodsCharged(Sale sale) {
        return orders.get(OPERATOR, sale.path() + "/money")
                .ok()
                .path("keptFor")
                .valueStream()
                .filter(charge -> List.of("goods", "not_resaleable")
                        .contains(charge.path("reason").asString()))
                .mapToLong(charge -> amount(charge, "amount"))
                .sum();
    }

    private Optional<Coupon> findFree(List<Campaign> fitting, Resident resident) {
        return fitting.stream()
                .flatMap(campaign -> campaign.coupons().stream())
                .filter(coupon -> coupon.resident.equals(resident) && isFree(coupon))
                .findFirst();
    }

    private boolean isFree(Coupon coupon) {
        boolean isHeld = coupon.sales.stream().anyMatch(this::isHeldBy);
        assertThat(requestCode(coupon).isRefused("coupon_not_usable"))
                .as("The coupon of %s is used exactly while an order has it", coupon.sales)
                .isEqualTo(isHeld);
        if (!isHeld && !coupon.sales.isEmpty()) {
            district.note("returned coupon", "of", coupon.sales.getLast());
        }
        return !isHeld;
    }

    /// Takes a new coupon, unless the resident has had one or none is left.
    private Optional<Coupon> take(Campaign campaign, Resident resident) {
        if (campaign.coupons().stream().anyMatch(coupon -> coupon.resident.equals(resident))) {
            return Optional.empty();
        }
        Response taken = orders.post(resident.party(), campaign.path() + "/coupons", null);
        long issued = campaign.coupons().stream()
                .filter(coupon -> !district.erased.contains(coupon.resident)
                        || coupon.sales.stream().anyMatch(this::isHeldBy))
                .count();
        assertThat(taken.isRefused("none_left"))
                .as("A campaign issues its quantity, and again what an erased resident has not spent")
                .isEqualTo(issued == QUANTITY);
        if (issued == QUANTITY) {
            return Optional.empty();
        }
        var coupon = new Coupon(taken.body().path("couponId").asString(), resident, campaign.amount());
        campaign.coupons().add(coupon);
        return Optional.of(coupon);
    }

    private Optional<Campaign> open(Shop shop, long goods) {
        long amount = district.anyOf(List.of(97L, 333L, 1000L));
        if (2 * amount > goods) {
            return Optional.empty();
        }
        String payer = district.anyOf(List.of("store", "city", district.platform));
        List<Shop> shops = payer.equals("store") ? List.of(shop) : district.shops();
        Map<String, Object> terms = Map.of(
                "title", "Festival",
                "payer", payer,
                "amount", money(amount),
                "minimum", money(2 * amount),
                "quantity", QUANTITY,
                "storeIds", shops.stream().map(each -> each.id).toList(),
                "from", district.today(),
                "until", district.today().plusDays(100));
        String id = orders.post(OPERATOR, "/v1/campaigns", terms)
                .ok()
                .path("campaignId")
                .asString();
        district.note("campaign", amount, "off, paid by the", payer.split(":", -1)[0]);
        campaigns.add(new Campaign("/v1/campaigns/" + id, payer, amount, shops, new ArrayList<>()));
        return Optional.of(campaigns.getLast());
    }

    private Response requestCode(Coupon coupon) {
        return orders.post(coupon.resident.party(), "/v1/coupons/" + coupon.id + "/code", null);
    }

    private static long goodsInStock(JsonNode quote) {
        long goods = amount(quote, "goodsTotal");
        for (JsonNode missing : quote.path("missing")) {
            for (JsonNode line : quote.path("lines")) {
                if (sku(line).equals(sku(missing))) {
                    goods -=
                            amount(line, "unitPrice") * missing.path("quantity").asInt();
                }
            }
        }
        return goods;
    }
}
