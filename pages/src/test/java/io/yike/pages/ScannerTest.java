package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A clerk uses a barcode scanner, wherever the focus is.
class ScannerTest extends PageTest {

    /// Types one key per millisecond, however busy this machine is.
    static final String SCAN = """
            code => { const began = performance.now();
              for (const [number, key] of [...code, 'Enter'].entries()) {
                const place = document.activeElement;
                const event = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true });
                Object.defineProperty(event, 'timeStamp', { value: began + number });
                const isTaken = !place.dispatchEvent(event);
                if (isTaken) continue;
                if (key !== 'Enter') document.execCommand('insertText', false, key);
                else if (place.matches('button')) place.click();
              } }""";

    @Test
    void savesACountWhenTheNextItemIsScanned() {
        Page page = store("#/stock");
        assertThat(page.locator(".stock tbody tr").first()).isVisible();
        page.evaluate(SCAN, "eggs-10");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("鸡蛋 10 枚");
        // Typing replaces the selected count.
        page.keyboard().type("24", new Keyboard.TypeOptions().setDelay(250));

        page.evaluate(SCAN, "oolong");

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("乌龙茶");
        assertThat(platform.store.item("eggs-10")).containsEntry("onHand", 24);
        assertThat(platform.store.item("oolong")).containsEntry("onHand", 31);
    }

    @Test
    void fillsInTheBarcodeOfANewItem() {
        Page page = store("#/stock");
        page.locator(".file-menu summary").click();
        press(page, "添加商品");
        page.getByLabel("条码").focus();

        page.evaluate(SCAN, "6901234567892");

        assertThat(page.getByLabel("条码")).hasValue("6901234567892");
        assertThat(page.getByRole(AriaRole.DIALOG)).isVisible();
    }

    @Test
    void addsScannedItemsWhileTheAddressFieldHasTheFocus() {
        Page page = store("#/counter");
        page.getByLabel("搜索地点").fill("桂花巷 1 号");

        page.evaluate(SCAN, "oolong");
        page.evaluate(SCAN, "oolong");

        assertThat(page.locator("main output")).hasText("2");
        assertThat(page.getByLabel("搜索地点")).hasValue("桂花巷 1 号");
    }

    @Test
    void findsAnItemBeforeTheListHasLoaded() {
        platform.store.setItem("eggs-10", item -> {
            item.put("barcode", "6901234567892");
            return 7;
        });
        platform.store.isBig = true;
        Page page = store("#/counter");
        assertThat(page.getByText("请扫描商品")).isVisible();

        page.evaluate(SCAN, "6901234567892");

        assertThat(page.locator("main ul")).containsText("鸡蛋 10 枚");
        page.getByRole(AriaRole.SEARCHBOX).fill("乌龙");
        page.keyboard().press("Enter");
        assertThat(page.locator("main ul").last()).containsText("乌龙茶");
    }

    @Test
    void ticksALineOnceAllItsPiecesAreScanned() {
        platform.store.respondToOffer(platform.store.offer(A_MINUTE), "accept", Map.of());
        Page page = store("");
        Locator tea = page.getByLabel("乌龙茶 500 毫升");
        assertThat(tea).isVisible();
        for (int piece = 1; piece < 4; piece++) {
            page.evaluate(SCAN, "oolong");
        }
        assertThat(page.getByText("还差 1 件")).isVisible();
        assertThat(tea).not().isChecked();

        page.evaluate(SCAN, "oolong");
        assertThat(tea).isChecked();
        page.evaluate(SCAN, "oolong");
        assertThat(page.getByText("备货中的订单没有该商品")).isVisible();
    }

    @Test
    void aScanDoesNotPressTheFocusedButton() {
        Page page = store("");
        String offer = platform.store.offer(A_MINUTE);
        page.getByText("接单").focus();

        page.evaluate(SCAN, "6901234567892");

        assertThat(page.locator(".ring")).isVisible();
        assertThat(platform.store.find(offer)).containsEntry("state", "open");
    }

    private Page store(String view) {
        return browsers.open(platform.uri() + "/store/" + view, 1024, "zh-CN");
    }
}
