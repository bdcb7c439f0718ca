package io.yike.platformtests.opening;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Media;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.imageio.ImageIO;

/// A greengrocer opens beside the corner shop, with which it shares no item. A new resident orders through its poster,
/// and then buys from both. The city has no courier, so the orders are pickups.
record TwoShops(FirstDay day, CodeSender sms, Path outputs) {

    private static final District CITY = District.QINGLU;
    private static final String GREENS = "Fang Greens";
    private static final String PHONE = "+8613800000023";

    /// Counts the taps on buttons and links, across page loads.
    private static final String COUNT_TAPS = """
            addEventListener('click', ({ isTrusted }) => {
              if (isTrusted) localStorage.taps = Number(localStorage.taps ?? 0) + 1;
            }, true)""";

    void run(Person operator, Person cornerClerk) throws IOException, ReaderException {
        Person grocer = openGreengrocer(operator);
        String link = scanPoster(grocer);
        Person buyer = day.visit(link, 390);
        assertThat(buyer.page().request().get(link).text()).contains("<title>" + GREENS + "</title>");
        buyer.page().addInitScript(COUNT_TAPS);
        buyer.page().reload();

        orderThroughThePoster(buyer);
        grocer.open("/store/#/").sees("丝瓜").press("Accept");
        buyFromBoth(buyer);
        grocer.sees("冬枣").press("Accept");
        cornerClerk.open("/store/#/").sees(CITY.item()).press("Accept");

        buyer.open("/resident/shop/").press("Add to cart: " + CITY.item()).press("Check out");
        assertThat(tapsUntilOrdered(buyer.press("Place order ¥1.20"))).isEqualTo(3);
    }

    private Person openGreengrocer(Person operator) throws IOException {
        operator.open("/city/?view=stores&id=new")
                .fill("Name", GREENS)
                .fill("Address", "8 Mill Lane")
                .fill("Phone", CITY.phone() + "5")
                .fill("Opens daily at", "00:00")
                .fill("Closes at", "00:00");
        day.place(operator, 0.002).press("Add it");
        Person grocer = day.visit(operator.inviteByLink(), 1024).createLogin("Fang", "fang");
        Path items = Files.writeString(outputs.resolve("greens.csv"), """
                货号,商品名称,售价,库存,分类
                1001,丝瓜,13.00,16,时令蔬菜
                1002,荠菜,7.50,9,叶菜
                1003,冬枣,9.90,9,水果
                1004,购物袋,0.50,99,系统保留
                """);
        Page page = grocer.follow("Items").page();
        page.getByLabel("Import spreadsheet").setInputFiles(items);
        page.getByText("New categories").click();
        page.getByLabel("叶菜 in the shop").selectOption("Merged into 时令蔬菜");
        page.getByLabel("系统保留 in the shop").selectOption("hidden");
        return shoot(grocer, "categories").press("Import 4 items").sees("4 items updated");
    }

    /// Returns the link in the QR code of the poster as it is printed.
    private String scanPoster(Person grocer) throws IOException, ReaderException {
        Page page = grocer.follow("Settings").follow("Link and poster").page();
        page.waitForCondition(() ->
                Boolean.TRUE.equals(page.locator(".door-poster img").evaluate("image => image.naturalWidth > 0")));
        shoot(grocer, "link");
        byte[] pdf = page.pdf(new Page.PdfOptions().setPreferCSSPageSize(true).setPath(outputs.resolve("poster.pdf")));
        assertThat(new String(pdf, StandardCharsets.ISO_8859_1))
                .as("one A4 page")
                .containsOnlyOnce("/MediaBox")
                .containsPattern("/MediaBox \\[0 0 59\\d\\S* 84\\d");
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        var image = ImageIO.read(new ByteArrayInputStream(page.screenshot(
                new Page.ScreenshotOptions().setFullPage(true).setPath(outputs.resolve("shops-poster.png")))));
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        int width = image.getWidth();
        var pixels = new RGBLuminanceSource(
                width, image.getHeight(), image.getRGB(0, 0, width, image.getHeight(), null, 0, width));
        String link = new QRCodeReader()
                .decode(new BinaryBitmap(new HybridBinarizer(pixels)))
                .getText();
        assertThat(page.locator(".short-link a")).hasText(link);
        return link;
    }

    private void orderThroughThePoster(Person buyer) {
        assertThat(buyer.page().locator(".ware")).hasCount(3);
        assertThat(buyer.page().locator(".rail a")).hasText(new String[] {"For you", "Vegetables", "Fruit"});
        shoot(buyer, "store").press("Pick up instead").press("Add to cart: 丝瓜").press("Check out");
        buyer.fill("Phone number", PHONE).press("Send me a code").logInWithCode(sms.codeFor(PHONE), "Lan");
        shoot(buyer.sees("Pick up at " + GREENS).sees("Ready by"), "checkout").press("Place order ¥13.00");
        assertThat(tapsUntilOrdered(buyer)).isEqualTo(6);
    }

    private void buyFromBoth(Person buyer) {
        buyer.standAt(CITY.lat() + 0.0003, CITY.lng());
        buyer.open("/resident/shop/#/place")
                .press("Use my location")
                .sees("OpenStreetMap contributors")
                .fill("Address", "20 Garden Street")
                .press("Deliver here")
                .press("Pick up instead")
                .sees("Stores nearby");
        buyer.page().evaluate("localStorage.taps = 0");
        buyer.press("Add to cart: " + CITY.item()).press("Add to cart: 冬枣");
        shoot(buyer.sees("冬枣 comes from " + GREENS).sees("¥11.10"), "both").press("Check out 1 of 2");
        buyer.press("Place order 1 of 2 ¥1.20").follow("Order the other items").press("Place order ¥9.90");
        assertThat(tapsUntilOrdered(buyer)).isEqualTo(6);
    }

    private static Object tapsUntilOrdered(Person buyer) {
        buyer.page().waitForURL(url -> url.contains("/resident/order/"));
        return Objects.requireNonNull(buyer.page()
                .evaluate("() => { const taps = Number(localStorage.taps); localStorage.taps = 0; return taps; }"));
    }

    private Person shoot(Person person, String name) {
        person.page().screenshot(new Page.ScreenshotOptions().setPath(outputs.resolve("shops-" + name + ".png")));
        return person;
    }
}
