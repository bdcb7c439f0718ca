package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ItemPhotosPageTest extends PageTest {

    private static final String PHOTO = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a02";

    @Test
    void uploadsThePicturesThatMatchAndNamesTheOthers() {
        Page page = openPhotos();
        Locator sheet = page.getByRole(AriaRole.DIALOG);

        sheet.getByLabel("Choose many pictures").setInputFiles(new FilePayload[] {
            picture("oolong.png"),
            picture("吐司.png"),
            picture("IMG_1.png"),
            new FilePayload("bun.png", "image/png", new byte[9])
        });
        assertThat(sheet).containsText("1 picture is not used");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Upload 3 pictures");

        assertThat(sheet).containsText("2 pictures saved");
        assertThat(sheet).containsText("1 picture was not saved");
        assertThat(photographed()).containsExactlyInAnyOrder("oolong", "toast");
    }

    @ParameterizedTest
    @CsvSource({"en, Add or import, Item photos, on a computer", "zh-CN, 添加或导入, 商品照片, 改用电脑"})
    void saysWhatToDoIfThePhoneHasReplacedTheFileNames(String language, String menu, String photos, String advice) {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, language);
        page.getByLabel(menu).click();
        press(page, photos);

        page.locator("dialog input[multiple]")
                .setInputFiles(new FilePayload[] {picture("1000000033.png"), picture("1000000034.png")});

        assertThat(page.getByRole(AriaRole.DIALOG).getByRole(AriaRole.ALERT)).containsText(advice);
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "lost-photo-names-" + language);
    }

    @Test
    void saysHowToGoOnAfterTheDailyLimit() {
        Page page = openPhotos();
        platform.stubs.put("POST /v1/photos", _ -> Reply.problem(422, "too_many_photos"));

        page.getByLabel("Choose many pictures").setInputFiles(picture("oolong.png"));
        press(page, "Upload 1 picture");

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Choose the same pictures tomorrow");
    }

    @Test
    void photographsOneItemAfterAnother() {
        Page page = openPhotos();

        page.getByLabel("Item to photograph").fill("toast");
        page.getByLabel("Photograph 吐司").setInputFiles(picture("image.png"));

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Saved: 吐司");
        assertThat(page.getByLabel("Item to photograph")).isEmpty();
        assertThat(Browsers.obstacles(page)).isEmpty();
        assertThat(photographed()).containsExactly("toast");
    }

    private Page openPhotos() {
        platform.stubs.put("POST /v1/photos", _ -> Map.of("photoId", PHOTO));
        platform.stubs.put(
                "GET /v1/photos/" + PHOTO, _ -> Map.of("link", "/icon.svg", "linkExpiresAt", "2100-01-01T00:00:00Z"));
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        page.getByLabel("Add or import").click();
        press(page, "Item photos");
        return page;
    }

    private List<String> photographed() {
        return platform.idempotentRequests.stream()
                .filter(call -> call.matches("PUT .*/photo"))
                .map(call -> call.replaceAll(".*/items/|/photo", ""))
                .toList();
    }

    private static FilePayload picture(String name) {
        return new FilePayload(name, "image/png", Base64.getDecoder().decode(CourierPageTest.PIXEL_PNG));
    }
}
