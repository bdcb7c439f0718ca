package io.yike.demo.city.load;

import io.yike.contracts.order.model.BasketLineJson;
import io.yike.contracts.order.model.DestinationJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.KindJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.PaymentInstructionJson;
import io.yike.contracts.order.model.PaymentMethodJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.contracts.order.model.RecipientJson;
import io.yike.contracts.order.model.SubstitutionJson;
import io.yike.contracts.order.model.UnlistedGoodsJson;
import io.yike.demo.city.Players;
import io.yike.demo.city.RegistryKeys;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.load.IndependentShops.Opened;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/// Orders from the [IndependentShops] during a load run. Each turn has an order that the bakery fills under another
/// item number, together with uncounted goods, and one for which the greengrocer only calls a courier.
public final class IndependentShopsRush implements SideLoad {

    private static final System.Logger LOG = System.getLogger(IndependentShopsRush.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final Town town;
    private final String label;
    private final Opened greengrocer;
    private final Opened bakery;
    private final AtomicInteger turns = new AtomicInteger();

    private IndependentShopsRush(Town town, List<Opened> shops) {
        this.town = town;
        this.label = RegistryKeys.ofRun("independent", town.clock());
        this.greengrocer = shops.getFirst();
        this.bakery = shops.getLast();
    }

    /// Opens the shops, and places the first orders.
    public static SideLoad start(IndependentShops shops) {
        var rush = new IndependentShopsRush(shops.city().town(), shops.open());
        rush.order(0);
        return rush;
    }

    @Override
    public void repeatWhile(BooleanSupplier condition) {
        for (int turn = 1; town.waits().wait(INTERVAL) && condition.getAsBoolean(); turn++) {
            try {
                order(turn);
            } catch (ApiException failure) {
                LOG.log(Level.WARNING, "An order at an independent shop failed: {0}", failure.getMessage());
            }
        }
    }

    @Override
    public String summary() {
        return turns.get() + " orders of another store's items and uncounted goods, and as many for a courier only";
    }

    private void order(int turn) {
        var soyMilk = line(IndependentShops.FIRST_SKU).seenAtStoreId(greengrocer.storeId());
        var bread = line(IndependentShops.UNCOUNTED_SKU).seenAtStoreId(bakery.storeId());
        town.platform()
                .post("/v1/orders", label + "-" + turn, delivery(soyMilk, bread), OrderJson.class)
                .get();

        var bag = line("unlisted").name("蔬菜一袋").unlisted(new UnlistedGoodsJson());
        var call = delivery(bag).kind(KindJson.COUNTER).storeId(greengrocer.storeId());
        greengrocer
                .till()
                .post("/v1/orders", label + "-courier-" + turn, call, OrderJson.class)
                .get();
        turns.incrementAndGet();
    }

    private static BasketLineJson line(String sku) {
        return new BasketLineJson(sku, 1)
                .unitPrice(new PriceJson(1_500L, StoreRequests.CURRENCY))
                .substitution(SubstitutionJson.REFUSED);
    }

    private PlaceOrderRequestJson delivery(BasketLineJson... lines) {
        var home = Players.home(town.district());
        return new PlaceOrderRequestJson(
                        FulfilmentJson.DELIVERY, List.of(lines), new PaymentInstructionJson(PaymentMethodJson.CASH))
                .destination(new DestinationJson(StoreRequests.point(home.point())).address(home.local()))
                .recipient(new RecipientJson(new Name("邻居", "Neighbour").local(), "+8619900900999"));
    }
}
