package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The city's own site: its branding, its legal pages and its language files.
class SitePageTest extends PageTest {

    private final Map<String, Object> saved = new ConcurrentHashMap<>();

    @BeforeEach
    void startWithoutBranding() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.BALTIMORE);
        get("/v1/branding", Map.of("version", 0, "welcome", List.of(), "legalName", "Harbor Inc."));
        get("/v1/booking-services", Map.of("rooms", false));
        get("/v1/recycling-services", Map.of("points", true));
        get("/v1/payment-methods", Map.of("cash", true, "online", true, "ways", List.of("stripe")));
        get("/v1/message-channels", Map.of("email", true, "sms", false));
    }

    @Test
    void opensOnTheResidentsHomeWithTheBrandingAndTheLegalPagesAsText() {
        platform.login = FakePlatform.Login.OUT;
        platform.city.brand = Map.of(
                "name", "<b>Harbor", "legalVersion", 2, "welcome", List.of(Map.of("language", "es", "text", "Hola")));
        platform.city.operator = Map.of(
                "filingNumber",
                "沪ICP备1号",
                "filingUrl",
                "https://beian.miit.gov.cn/",
                "policeFilingNumber",
                "沪公网安备2号",
                "policeFilingUrl",
                "https://beian.mps.gov.cn/");
        var text = Map.of("language", "en", "terms", "Terms", "privacy", "# Data\n- <img src=x>\n- Orders");
        get("/v1/legal-documents", Map.of("version", 2, "publishedAt", "2026-11-23T15:00:00Z", "texts", List.of(text)));
        Page page = browsers.open(platform.uri() + "/", 390, "en");

        assertThat(page.locator(".welcome")).hasText("<b>Harbor Hola");
        assertThat(page).hasTitle("<b>Harbor");
        assertThat(page.locator(".services b")).hasText(new String[] {"Shop", "Recycle", "Services"});
        assertThat(page.getByText("沪公网安备2号")).hasAttribute("href", "https://beian.mps.gov.cn/");
        assertThat(page.getByText("沪ICP备1号")).hasAttribute("href", "https://beian.miit.gov.cn/");
        assertThat(Browsers.obstacles(page)).isEmpty();

        page.getByText("Privacy notice").click();
        assertThat(page.locator("article li")).hasText(new String[] {"<img src=x>", "Orders"});
        assertThat(Browsers.obstacles(page)).isEmpty();

        page.getByText("Staff login").click();
        assertThat(page.locator(".doors")).containsText("Recycling crews");
        assertThat(page.locator(".doors")).not().containsText("Facility staff");
    }

    @Test
    void savesTheBrandingWithALogoInTwoSizes() {
        platform.stubs.put("PUT /v1/branding", edit -> {
            saved.putAll(stated(edit));
            Map<String, Object> branding = stated(edit);
            branding.put("version", 1);
            get("/v1/branding", branding);
            platform.city.brand = branding;
            return branding;
        });
        platform.stubs.put("PUT /v1/branding/logo", logo -> {
            saved.putAll(logo);
            return Map.of();
        });
        Page page = editor("branding");

        page.getByLabel("Choose an image").setInputFiles(file("notes.png", "image/png", "no image"));
        assertThat(page.locator(".toast")).containsText("This file cannot be read");
        page.getByLabel("Choose an image")
                .setInputFiles(file(
                        "logo.svg",
                        "image/svg+xml",
                        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9 3'><circle r='2'/></svg>"));
        assertThat(page.locator("img.logo")).isVisible();
        page.getByLabel("What residents call").fill("Harbor");
        page.getByLabel("Colour").fill("#ffee00");
        assertThat(page.locator("main link")).hasAttribute("href", "/brand-sample-ffee00.css");
        assertThat(page.locator(".sample")).containsText("Harbor");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Save");

        assertThat(page.locator(".toast")).containsText("Saved");
        assertThat(page.title()).endsWith("Harbor");
        assertThat(saved).containsEntry("colour", "#ffee00").containsEntry("legalName", "Harbor Inc.");
        assertThat(Stream.of("mark", "appIcon").map(this::widthOf)).containsExactly(128, 512);
    }

    @Test
    void fillsTheOutlineFromTheSettingsAndRefusesToPublishItsGaps() {
        Stream.of("identity", "order", "store", "dispatch", "booking", "recycling", "city", "webhook")
                .forEach(name -> get(
                        "/v1/services/" + name + "-service/privacy-settings",
                        Map.of(
                                "retention",
                                List.of(
                                        Map.of("setting", "yike.order.keeps-contacts", "seconds", 7 * 86_400),
                                        Map.of("setting", "yike.booking.keeps-hand-overs", "seconds", 86_400)),
                                "providers",
                                List.of(Map.of("setting", "yike.identity.smtp.host", "value", "mail.example")))));
        platform.stubs.put("PUT /v1/legal-documents", edit -> {
            saved.putAll(stated(edit));
            platform.city.brand = Map.of("legalVersion", 1);
            return Map.of("version", 1);
        });
        Page page = editor("documents");
        var privacy = page.getByRole(AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName("Privacy notice"));

        page.getByRole(AriaRole.TEXTBOX).first().fill("Our terms");
        press(page, "Start from an outline");
        assertThat(privacy).not().isEmpty();
        assertThat(privacy.inputValue())
                .contains("not legal advice", "Harbor Inc.", "7 days after it ends", "Stripe", "recycling pickups")
                .containsOnlyOnce("mail.example")
                .doesNotContain("hand-over");
        press(page, "Publish");
        assertThat(page.locator(".site > .wrong")).containsText("still has a part in double brackets");

        page.reload();
        privacy.fill("Our notice");
        press(page, "Publish");
        page.getByRole(AriaRole.DIALOG).getByText("Publish").last().click();
        assertThat(page.locator(".toast")).containsText("Published");
        assertThat(saved)
                .containsEntry(
                        "texts", List.of(Map.of("language", "en", "terms", "Our terms", "privacy", "Our notice")));
    }

    @Test
    void linksToALegalNoticeWhoseLinksWork() {
        platform.login = FakePlatform.Login.OUT;
        platform.city.brand = Map.of("legalVersion", 1, "furtherLegalDocuments", List.of("imprint"));
        String imprint = "Write to info@harbor.example, or read [our terms](/legal/#terms).";
        var spanish = Map.of("language", "es", "terms", "T", "privacy", "P", "imprint", imprint);
        var english = Map.of("language", "en", "terms", "Our terms", "privacy", "P");
        get("/v1/legal-documents", Map.of("version", 1, "texts", List.of(english, spanish)));
        Page page = browsers.open(platform.uri() + "/", 390, "en");

        page.getByText("Legal notice").click();

        assertThat(page.getByText("info@harbor.example")).hasAttribute("href", "mailto:info@harbor.example");
        screenshot(page, "legal-notice");
        page.getByText("our terms").click();
        assertThat(page.locator("article p")).hasText("Our terms");
    }

    @Test
    void warnsThatThePrivacyNoticeLacksWhatTheCityHasOpenedSince() {
        platform.city.brand = Map.of("legalVersion", 1);
        var relay = Map.of("setting", "yike.identity.smtp.host", "value", "127.0.0.1");
        Stream.of("identity", "order", "store", "dispatch", "booking", "recycling", "city", "webhook")
                .forEach(name ->
                        get("/v1/services/" + name + "-service/privacy-settings", Map.of("providers", List.of(relay))));
        var texts = List.of(Map.of("language", "en", "terms", "T", "privacy", "P"));
        get("/v1/legal-documents", Map.of("version", 1, "texts", texts, "privacyTopics", List.of("payments stripe")));
        platform.stubs.put("PUT /v1/legal-documents", edit -> {
            saved.putAll(stated(edit));
            saved.put("version", 1);
            get("/v1/legal-documents", saved);
            return saved;
        });
        Page page = browsers.open(platform.uri() + "/city/?view=stuck", 1280, "en");

        assertThat(page.locator(".stuck")).containsText("The privacy notice is out of date");
        page.locator(".stuck a.button").click();
        assertThat(page.locator(".warn li")).containsText(new String[] {"recycling pickups", "Your email provider"});
        screenshot(page, "privacy-gaps", true);
        press(page, "The published notice covers these");

        assertThat(page.locator(".card.warn")).isHidden();
        assertThat(saved).containsEntry("privacyTopics", List.of("orders", "recycling", "payments stripe", "email"));
    }

    @Test
    void writesATemplateOfAllTextsAndChecksALanguageFile() throws IOException {
        List<String> folders;
        try (Stream<Path> files = Files.walk(Path.of("www"))) {
            folders = files.filter(file -> file.endsWith("en.js"))
                    .map(file -> "\"" + String.valueOf(file.getParent()).substring("www".length()) + "\"")
                    .toList();
        }
        get("/v1/services/identity-service/texts", Map.of("items", List.of(Map.of("key", "mail.a", "text", "{code}"))));
        get("/v1/services/webhook-service/texts", Map.of("items", List.of()));
        Page page = browsers.open(platform.uri() + "/icon.svg", 1280, "en");
        page.route(
                "**/languages.json",
                route -> route.fulfill(new Route.FulfillOptions().setBody("""
                        {"folders": %s, "files": {"pl": {"mail.a": "{kod}", "web.gone": "x", "web.join": "Dołącz"}}}
                        """.formatted(folders))));
        page.navigate(platform.uri() + "/city/?view=setup&edit=languages");

        assertThat(page.locator(".site .note code")).hasText(new String[] {"web.gone", "mail.a"});
        page.getByLabel("Polish").getByText("Download texts").click();
        String template = Files.readString(
                page.waitForDownload(() -> press(page, "Download the file")).path());

        assertThat(template)
                .contains(
                        "web.join = Dołącz\n",
                        "# Every page\n# {0} items\nweb/shared/texts.pieces = \n",
                        "# 1 item\nweb/shared/texts.pieces@0-1 = \n",
                        "# Hello\nweb.hello@0-none = \n",
                        "# ,\\u0020\n")
                .doesNotContain("NaN", "undefined", "[object", "texts.language =", "web/store.", "web/city");
    }

    @Test
    void uploadsALanguageFileAndNamesTheLinesThatAreWrong() {
        platform.city.set(FakeCity.BERLIN);
        platform.stubs.put(
                "POST /v1/language-files/de",
                _ -> Reply.problem(
                        422,
                        "language_file_invalid",
                        Map.of("fields", List.of(Map.of("field", "lines[12]", "code", "key_repeated")))));
        Page page = browsers.open(platform.uri() + "/city/?view=setup&edit=languages", 390, "en");
        var german = page.getByLabel("German").getByLabel("Upload a file");
        FilePayload file = file("de-residents.properties", "", "web.join = Mitmachen");

        page.getByLabel("English").getByLabel("Upload a file").setInputFiles(file);
        assertThat(page.locator(".toast")).containsText("this file is for German");
        german.setInputFiles(file);
        assertThat(page.locator(".site .note li")).hasText("Line 12: An earlier line has the same key.");
        assertThat(Browsers.obstacles(page)).isEmpty();

        platform.stubs.put("POST /v1/language-files/de", _ -> {
            platform.city.brand = Map.of("languagesVersion", 1);
            return Map.of("version", 1, "texts", 1);
        });
        german.setInputFiles(file);
        assertThat(page.locator(".toast")).containsText("1 text saved");
    }

    @Test
    void storesTheWelcomeTextUnderALanguageThatHasNoFileYet() {
        platform.city.set(FakeCity.BERLIN);
        platform.stubs.put("PUT /v1/branding", edit -> {
            saved.putAll(stated(edit));
            platform.city.brand = Map.of("version", 0);
            return Map.of("version", 0);
        });
        Page page = editor("branding");

        page.getByLabel("Welcome text (German)").fill("Willkommen");
        press(page, "Save");

        assertThat(page.locator(".toast")).containsText("Saved");
        assertThat(saved).containsEntry("welcome", List.of(Map.of("language", "de", "text", "Willkommen")));
    }

    private Page editor(String name) {
        return browsers.open(platform.uri() + "/city/?view=setup&edit=" + name, 1280, "en");
    }

    private int widthOf(String image) {
        return ByteBuffer.wrap(Base64.getDecoder().decode(String.valueOf(saved.get(image))))
                .getInt(16);
    }

    private static FilePayload file(String name, String type, String content) {
        return new FilePayload(name, type, content.getBytes(StandardCharsets.UTF_8));
    }

    private void get(String path, Object body) {
        platform.stubs.put("GET " + path, _ -> body);
    }
}
