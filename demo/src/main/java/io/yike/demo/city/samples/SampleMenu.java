package io.yike.demo.city.samples;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.model.NewRoundJson;
import io.yike.contracts.order.model.NewStandingOrderJson;
import io.yike.contracts.order.model.PortionsJson;
import io.yike.contracts.order.model.ProgrammePageJson;
import io.yike.contracts.order.model.RoundJson;
import io.yike.contracts.order.model.RoundKindJson;
import io.yike.contracts.order.model.RoundPageJson;
import io.yike.contracts.order.model.WeekdayJson;
import io.yike.demo.city.Canteen;
import io.yike.demo.city.Players;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.Name;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// Publishes the canteen's lunches for the coming seven days, and gives it a few regulars.
final class SampleMenu {
    private static final Name TITLE = new Name("午餐", "Lunch");
    private static final List<Name> DISHES = List.of(
            new Name("红烧鸡块、番茄炒蛋、清炒时蔬", "Braised chicken, tomato and egg, greens"),
            new Name("清蒸鲈鱼、肉末豆腐、蒜蓉菠菜", "Steamed bass, tofu with pork, spinach"),
            new Name("土豆烧牛肉、虾皮蒸蛋、香菇青菜", "Beef and potatoes, steamed egg, pak choi"),
            new Name("红烧狮子头、芹菜肉丝、清炒冬瓜", "Meatballs, pork with celery, winter melon"),
            new Name("香煎带鱼、木须肉、手撕包菜", "Fried hairtail, pork and egg, cabbage"),
            new Name("萝卜炖排骨、宫保鸡丁、清炒西葫芦", "Ribs with radish, diced chicken, courgette"),
            new Name("白灼虾、百叶结烧肉、清炒豆苗", "Prawns, pork with tofu knots, pea shoots"));
    private static final List<Name> REGULARS =
            List.of(new Name("周奶奶", "Mrs Zhou"), new Name("吴爷爷", "Mr Wu"), new Name("郑阿婆", "Mrs Zheng"));
    private static final int PORTIONS = 80;

    private final Town town;
    private final ApiClient shop;
    private final UUID storeId;

    SampleMenu(Town town) {
        this.town = town;
        shop = town.storeClientOf(Players.shop(town.district()));
        storeId = town.storeId(Players.shop(town.district()));
    }

    /// Adds the regulars, who collect their lunch on weekdays. The first has the card of a member.
    void addRegulars() {
        var programme = town.operator().get("/v1/programmes", ProgrammePageJson.class).get().getItems().stream()
                .filter(each -> each.getStoreIds().contains(storeId))
                .findFirst()
                .orElseThrow();
        String card = new Canteen(town, Players.shop(town.district()), programme.getProgrammeId())
                .enrol(
                        UUID.nameUUIDFromBytes("sample regular".getBytes(StandardCharsets.UTF_8)),
                        REGULARS.getFirst().local(),
                        "4-102");
        var weekdays = List.of(
                WeekdayJson.MONDAY,
                WeekdayJson.TUESDAY,
                WeekdayJson.WEDNESDAY,
                WeekdayJson.THURSDAY,
                WeekdayJson.FRIDAY);
        for (int at = 0; at < REGULARS.size(); at++) {
            var terms = new NewStandingOrderJson(
                            storeId, REGULARS.get(at).local(), weekdays, List.of(new PortionsJson(Canteen.SKU, 1)))
                    .card(at == 0 ? card : null);
            shop.post("/v1/standing-orders", "sample-regular-" + at, terms, JsonNode.class)
                    .get();
        }
    }

    /// Publishes the days that an earlier start has not.
    void publish() {
        var today = OffsetDateTime.ofInstant(town.clock().instant(), StoreRequests.ZONE)
                .truncatedTo(ChronoUnit.DAYS);
        var published = shop.get(
                        "/v1/rounds?kind=meal&storeId=" + storeId + "&from=" + today.toInstant(), RoundPageJson.class)
                .get()
                .getItems();
        for (int ahead = 1; ahead <= DISHES.size(); ahead++) {
            var day = today.plusDays(ahead);
            var window = new TimeWindowJson(day.withHour(11), day.withHour(13));
            if (published.stream().anyMatch(meal -> meal.getWindow().getStart().isEqual(window.getStart()))) {
                continue;
            }
            Name dishes = DISHES.get(day.getDayOfWeek().getValue() - 1);
            var terms = new NewRoundJson(storeId, TITLE.zh(), List.of(Canteen.SKU), day.withHour(9), window, 0, 1_000)
                    .secondTitle(TITLE.en())
                    .kind(RoundKindJson.MEAL)
                    .menu(dishes.zh() + "\n" + dishes.en())
                    .portions(List.of(new PortionsJson(Canteen.SKU, PORTIONS)));
            var meal = shop.post("/v1/rounds", "sample-" + UUID.randomUUID(), terms, RoundJson.class)
                    .get();
            shop.post("/v1/rounds/" + meal.getRoundId() + "/standing-orders", Map.of(), JsonNode.class)
                    .get();
        }
    }
}
