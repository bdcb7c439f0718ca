package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/// A month in a shop with a true shelf, a till, and files that are late, repeated or skipped. For other months, run
/// it with `-Dyike.seed=N`.
@ServiceTest
class TillMonthIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    private StoreFixtures city;
    private UUID store;
    private ApiClient pos;
    private String path;
    private boolean ringsUp;
    private int exactChecks;
    private final Random random = new Random(Long.getLong("yike.seed", 1));
    private final List<Goods> goods =
            Stream.of("milk", "eggs", "rice", "tea").map(Goods::new).toList();
    private final List<String> diary = new ArrayList<>();

    private static final class Goods {

        final String sku;
        int shelf = 12;
        int till = 12;

        /// Reported missing since the last current file.
        boolean wasMissed;

        /// The till was recounted, or one figure combines the loss of goods with their replacement.
        boolean mayBeLow;

        Goods(String sku) {
            this.sku = sku;
        }

        void add(int pieces, boolean isInTill) {
            shelf += pieces;
            till += isInTill ? pieces : 0;
            mayBeLow |= wasMissed && pieces > 0;
        }
    }

    private record Export(String rows, Instant at) {}

    @BeforeEach
    void openAStore() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Store", 200);
        pos = city.pos(store);
        path = "/v1/stores/" + store;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theStockIsTrueAfterEachCurrentFile(boolean ringsUpOrders) {
        ringsUp = ringsUpOrders;
        pos.put(path + "/till", Map.of("ringsUpOrders", ringsUp));
        List<Export> exports = new ArrayList<>(List.of(export()));
        upload(exports.getFirst(), "till");
        for (int day = 1; day <= 30; day++) {
            clock.advance(Duration.ofHours(23));
            if (day % 10 == 0) {
                takeStock();
            }
            Export export = export();
            exports.add(export);
            switch (random.nextInt(6)) {
                case 0 -> diary.add("file skipped");
                case 1 -> {
                    trade();
                    upload(export, "till");
                }
                default -> {
                    upload(export, "till");
                    checkTheShelf();
                    surprise(anyGoods());
                }
            }
            trade();
            if (random.nextInt(3) == 0) {
                upload(exports.get(Math.max(0, day - random.nextInt(3))), "till");
            }
        }

        assertThat(exactChecks).isGreaterThan(35);
    }

    private void checkTheShelf() {
        for (Goods each : goods) {
            assertThat(available(each))
                    .as("%s after %s", each.sku, diary)
                    .isBetween(each.mayBeLow ? 0 : each.shelf, each.shelf);
            exactChecks += each.mayBeLow ? 0 : 1;
            each.wasMissed = false;
        }
    }

    private void takeStock() {
        for (Goods each : goods) {
            each.till = each.shelf;
            each.mayBeLow = false;
        }
        upload(export(), "till_recounted");
        checkTheShelf();
    }

    private void surprise(Goods item) {
        int kind = random.nextInt(6);
        if (kind == 0) {
            diary.add("till recounts " + item.sku);
            item.till = item.shelf;
            item.mayBeLow |= !ringsUp;
        } else if (kind == 1 && available(item) > 0) {
            diary.add("all " + item.sku + " is stolen");
            item.add(-item.shelf, ringsUp);
            order(item);
        } else if (kind == 2 && item.shelf > 0) {
            diary.add("one " + item.sku + " breaks, and the clerk counts");
            item.add(-1, ringsUp);
            pos.post(
                    path + "/items/" + item.sku + "/counts",
                    Map.of("quantity", item.shelf, "countedAt", clock.instant().toString()));
        }
    }

    private void trade() {
        for (int step = 0; step < 5; step++) {
            Goods item = anyGoods();
            switch (random.nextInt(4)) {
                case 0 -> order(item);
                case 1 -> item.add(item.shelf < 8 ? 12 : 0, true);
                default -> sellAtTheTill(item, Math.min(item.shelf, 1 + random.nextInt(5)));
            }
            diary.add(item.sku + " shelf " + item.shelf + " till " + item.till);
        }
    }

    private void sellAtTheTill(Goods item, int pieces) {
        item.add(-pieces, true);
        Map<String, Object> sale =
                Map.of("delta", -pieces, "reason", "sold_at_till", "reference", "receipt-" + diary.size());
        for (int reports = random.nextInt(4) - 1; reports > 0; reports--) {
            diary.add("sale reported");
            assertThat(pos.post(path + "/items/" + item.sku + "/adjustments", sale)
                            .status())
                    .isEqualTo(201);
        }
    }

    private void order(Goods item) {
        int pieces = Math.min(available(item), Math.clamp(item.shelf, 1, 1 + random.nextInt(3)));
        if (pieces == 0) {
            return;
        }
        diary.add("order of " + pieces);
        UUID order = city.place(item.sku, pieces);
        String offer = "/v1/offers/" + city.awaitOffer(order, store);
        if (item.shelf == 0) {
            pos.post(offer + "/decline", Map.of("reason", "item_sold_out"));
            item.wasMissed = true;
            return;
        }
        pos.post(offer + "/accept");
        pos.post(offer + "/ready");
        item.add(-pieces, ringsUp);
        if (random.nextInt(4) == 0) {
            city.leaveUncollected(order, store);
            pos.post(offer + "/restock", Map.of("lines", List.of(Map.of("line", 1, "sku", item.sku))));
            item.add(pieces, ringsUp);
        } else {
            city.complete(order, store);
            city.awaitRouting(order, "completed");
        }
    }

    private Goods anyGoods() {
        return goods.get(random.nextInt(goods.size()));
    }

    private int available(Goods item) {
        return city.item(store, item.sku).path("available").asInt();
    }

    private Export export() {
        return new Export(
                goods.stream()
                        .map(each -> each.sku + "," + each.sku + ",10.50," + each.till + "\n")
                        .collect(Collectors.joining()),
                clock.instant());
    }

    private void upload(Export export, String source) {
        diary.add(source + " " + export);
        ApiResponse imported = pos.post(
                path + "/imports?priceUnit=major&stockSource=" + source + "&countedAt=" + export.at(),
                "SKU,Name,Price,Stock\n" + export.rows(),
                "text/csv");
        assertThat(imported.json().path("accepted").asInt()).as(imported.body()).isEqualTo(goods.size());
    }
}
