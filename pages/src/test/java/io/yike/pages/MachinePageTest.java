package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static io.yike.pages.FakeShop.product;
import static io.yike.pages.FakeShop.size;
import static io.yike.pages.FakeShop.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Vending machines for the operator and the resident, and the store's switch for kept items.
class MachinePageTest extends PageTest {

    private static final String STORE = "/v1/stores/" + FakeStore.ID;

    private final Instant later = Instant.now().plus(Duration.ofHours(2));
    private FakeRecycling api;

    @BeforeEach
    void anEmptyCity() {
        api = new FakeRecycling(platform);
    }

    @Test
    void anOperatorAddsAMachineAndCreatesItsCredentials() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        Map<String, Object> machine = new HashMap<>(platform.store.profile());
        machine.putAll(Map.of("name", "Lobby", "unattended", true, "point", Map.of("lat", 41.152, "lng", -8.612)));
        platform.stubs.put("GET " + STORE, _ -> machine);
        List.of("organisations", "couriers").forEach(list -> api.lists("/v1/" + list));
        api.stub("POST /v1/stores", "{'id': '%s'}".formatted(FakeStore.ID));
        api.stub("POST /v1/clients", "{'clientId': 'c1', 'clientSecret': 'shown-once'}");
        Page page = browsers.open("about:blank", 390, "en-GB");
        new FakeMap().serve(page);
        page.navigate(platform.uri() + "/city/?view=stores");

        page.getByText("New vending machine").click();
        page.getByLabel("Name").fill("Lobby");
        page.getByLabel("Address", new Page.GetByLabelOptions().setExact(true)).fill("Rua Formosa 1");
        page.getByLabel("Latitude").fill("41.152");
        page.getByLabel("Longitude").fill("-8.612");
        press(page, "Add it");

        var created = api.received("POST /v1/stores");
        assertThat(created.path("unattended").asBoolean()).isTrue();
        assertThat(created.path("preparationSeconds").asInt()).isEqualTo(30);
        assertThat(created.at("/reach/radiusMetres").asInt()).isEqualTo(500);
        assertThat(page.getByText("Not connected yet")).isVisible();
        assertThat(Browsers.obstacles(page)).isEmpty();

        press(page, "Create credentials");
        page.getByRole(AriaRole.DIALOG).locator("button.go").click();

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("shown-once");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText(FakeStore.ID);
        var client = api.received("POST /v1/clients");
        assertThat(client.path("roles")).isEqualTo(json("['store']"));
        assertThat(client.path("parties")).isEqualTo(json("['store:%s']".formatted(FakeStore.ID)));
    }

    @Test
    void aCashPickupGoesToAShopAndAPrepaidOneToTheMachine() {
        platform.party = "resident:1";
        new FakeShop(platform).sells(product("可乐", "Cola", size("cola", "可乐", "", 400)));
        api.stub("GET /v1/sellers", """
                {'items': [{'storeId': 'm1', 'name': '楼下售货机', 'address': '桂影里 3 号楼', 'unattended': true,
                            'openNow': true, 'promiseSeconds': 30},
                           {'storeId': 's1', 'name': '晨篱便利', 'openNow': true, 'promiseSeconds': 600}]}""");
        api.stub("GET /v1/residents/1/credit", "{'balance': %s}".formatted(yuan(5000)));
        api.lists("/v1/orders");
        AtomicBoolean shopHasIt = new AtomicBoolean(true);
        platform.stubs.put(
                "POST /v1/quotes",
                request -> json(
                        request.containsKey("prepaid")
                                ? quote("m1")
                                : shopHasIt.get()
                                        ? quote("s1")
                                        : "{'serviceable': false, 'reason': 'item_not_carried'}"));
        Page phone = browsers.open(
                platform.uri() + "/resident/shop/",
                390,
                "zh-CN",
                "kept home={\"address\":\"桂影里\",\"point\":{\"lat\":31.23,\"lng\":121.47}}");
        press(phone, "加入购物车：可乐");
        press(phone, "去结算");
        press(phone, "改为自提");
        assertThat(phone.locator("main")).containsText("自提门店：晨篱便利");

        openPaymentMethods(phone).getByText("¥50.00").click();
        assertThat(phone.locator("main")).containsText("自动售货机：输入自提码即可出货");
        assertThat(phone.locator("button.go.big")).isEnabled();
        assertThat(Browsers.obstacles(phone)).isEmpty();

        shopHasIt.set(false);
        openPaymentMethods(phone).getByText("到店付款").click();
        assertThat(phone.getByRole(AriaRole.ALERT)).containsText("需要先在线付款");
        assertThat(phone.locator("button.go.big")).hasCount(0);

        // The machine's own page has a cart of its own, and offers neither cash nor a time nor substitutes.
        api.stub("GET /v1/sellers/m1", "{'storeId': 'm1', 'name': '楼下售货机', 'point': {'lat': 31.2, 'lng': 121.4}}");
        phone.navigate(platform.uri() + "/resident/shop/");
        phone.locator("a.machine").click();
        press(phone, "加入购物车：可乐");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        press(phone, "去结算");
        assertThat(openPaymentMethods(phone)).containsText("回收余额");
        press(phone, "关闭");
        assertThat(phone.locator("button.go.big")).isEnabled();
        assertThat(phone.locator(".when, .switch")).hasCount(0);
        api.stub("POST /v1/quotes", quote("m1"));
        press(phone, "增加一件：可乐");
        assertThat(api.received("POST /v1/quotes").path("onlyStoreId").asString())
                .isEqualTo("m1");
    }

    @Test
    void aResidentSeesTheCodeAsSoonAsTheMachineHasAccepted() {
        platform.party = "resident:1";
        String id = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901";
        api.stub("GET /v1/orders/" + id, """
                {'orderId': '%s', 'state': 'accepted', 'unattended': true, 'fulfilment': 'pickup', 'number': 3,
                 'storeName': '楼下售货机', 'pickupPlace': {'name': '楼下售货机'}, 'placedAt': '%s', 'promiseAt': '%2$s', 'deliveryFee': %s, 'total': %s,
                 'lines': [{'line': 1, 'sku': 'cola', 'name': '可乐', 'quantity': 1, 'unitPrice': %4$s}]}""".formatted(id, Instant.now(), yuan(0), yuan(400)));
        api.stub("GET /v1/orders/" + id + "/pickup-code", "{'code': '480215', 'collectBy': '%s'}".formatted(later));

        Page phone = browsers.open(platform.uri() + "/resident/order/?id=" + id, 390, "zh-CN");

        assertThat(phone.locator(".digits")).hasText("480 215");
        assertThat(phone.locator("main")).containsText("在楼下售货机输入");
        assertThat(phone.locator("main")).containsText("逾期订单将免费取消");
        assertThat(phone.getByRole(AriaRole.STATUS).getByText("自动售货机")).isVisible();
        assertThat(Browsers.obstacles(phone)).isEmpty();
    }

    @Test
    void aStoreKeepsAnItemForRoundsAndProgrammes() {
        String rice = "{'sku': 'rice', 'name': 'Rice', 'price': %s, 'onHand': 9, 'available': 9, 'shortage': 0}"
                .formatted(yuan(3000));
        api.lists(STORE + "/items", rice);
        api.stub("GET " + STORE + "/items/rice", rice);
        api.stub("POST " + STORE + "/items/rice/updates", rice.replace("'sku'", "'kept': true, 'sku'"));
        Page storePage = browsers.open(platform.uri() + "/store/#/stock", 390, "en-GB");

        storePage.locator("button.named").click();
        storePage.getByLabel("Only for group buys and programmes").check();
        assertThat(Browsers.obstacles(storePage)).isEmpty();
        press(storePage, "Save");

        assertThat(api.received("POST " + STORE + "/items/rice/updates")
                        .path("kept")
                        .asBoolean())
                .isTrue();
        assertThat(storePage.locator("button.named")).containsText("Only for group buys and programmes");
    }

    private String quote(String storeId) {
        return """
                {'quoteId': 'q1', 'serviceable': true, 'storeId': '%s', 'goodsTotal': %s, 'total': %2$s,
                 'promiseAt': '%s', 'expiresAt': '%3$s'}""".formatted(storeId, yuan(400), later);
    }
}
