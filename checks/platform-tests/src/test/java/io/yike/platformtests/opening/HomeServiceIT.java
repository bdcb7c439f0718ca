package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import io.yike.cli.engine.Folders;
import io.yike.cli.process.Ports;
import io.yike.demo.provider.DemoAccounts;
import io.yike.demo.provider.SandboxProvider;
import io.yike.pages.Browsers;
import io.yike.platformtests.opening.InstallGuide.Step;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// A cleaning firm's first visit in an empty real city, with the keeper and the resident on phones. The resident pays
/// at the simulated Alipay. Screenshots are left in `target/opening/visit`.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class HomeServiceIT {

    private static final District CITY = District.QINGLU;
    private static final int PHONE = 390;
    private static final String PROVIDER_KEY = "key-of-the-journey";
    private static final String ADDRESS = "20 Garden Street";

    private final Path outputs = Path.of("target", "opening", "visit").toAbsolutePath();
    private final AtomicInteger taps = new AtomicInteger();
    private int screenshots;

    @TempDir
    Path folder;

    @Test
    void aResidentBooksAndPaysACleanerWhoLeavesArrivesAndFinishes() throws Exception {
        int port = Ports.findFree();
        String url = "http://localhost:" + port;
        var mail = new GreenMail(new ServerSetup(Ports.findFree(), "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
        Path wallet = Files.createDirectories(folder.resolve("wallet"));
        var accounts = new DemoAccounts(wallet, PROVIDER_KEY);
        accounts.createKeys();
        Folders.delete(outputs);
        try (var browsers = new Browsers();
                var alipay = SandboxProvider.start(0, wallet.resolve("effects"), PROVIDER_KEY)) {
            mail.start();
            var release = UnpackedPackage.in(folder, CITY.extract(folder), outputs);
            String init = release.script(Step.INIT)
                    .replace("--name Porto", "--name " + CITY.name())
                    .replace("--country PT", "--country " + CITY.country())
                    .replace("https://yike.example.org", url);
            release.asServiceUser("init", init + " --port " + port).succeeds();
            configure(release.data(), mail, alipay.uri(), accounts);
            var day = new FirstDay(CITY, url, browsers, mail, outputs);
            try (var serve = release.asServiceUser("serve", "exec " + release.script(Step.SERVE))) {
                String invitation = serve.ready().replaceFirst("(?s).*\\s(\\S+invitation\\S+).*", "$1");
                try {
                    Person operator = day.visit(invitation, 1280).createLogin("Ana", "ana");
                    Person resident = day.signUpResident();
                    PlaywrightAssertions.assertThat(resident.open("/resident/borrow/")
                                    .sees("Nothing to borrow yet")
                                    .page()
                                    .locator("body"))
                            .not()
                            .containsText("At home");
                    Person keeper = addCleaning(day, operator);
                    bookAndPay(resident);
                    visit(keeper, resident);
                    checkTheMoney(keeper, resident);
                } finally {
                    day.closeWindows("last-");
                }
            }
            assertThat(browsers.complaints()).isEmpty();
        } finally {
            mail.stop();
        }
    }

    private static void configure(Path data, GreenMail mail, URI alipay, DemoAccounts accounts) throws IOException {
        Path settings = data.resolve("yike.yaml");
        String text = Files.readString(settings);
        for (String section : List.of(
                "smtp:\n  host: 127.0.0.1\n  port: %d\n  security: none\n  from: city@example.org\n"
                        .formatted(mail.getSmtp().getPort()),
                "checkout:\n  ways: [alipay_wap]\n  seller: Qinglu Services Ltd\n  payee: operator\n",
                "alipay:\n  app: \"%s\"\n  private-key: %s\n  public-key: %s\n  url: %s/gateway.do\n"
                        .formatted(
                                DemoAccounts.ALIPAY_APP,
                                accounts.merchantPrivateKey(),
                                accounts.walletPublicKey(),
                                alipay))) {
            String heading = "\n" + section.lines().findFirst().orElseThrow() + "\n";
            assertThat(text).contains(heading);
            text = text.replace(heading, "\n" + section);
        }
        Files.writeString(settings, text);
    }

    private Person addCleaning(FirstDay day, Person operator) {
        operator.open("/city/?view=facilities&id=new").fill("Name", "Bright Homes");
        day.place(operator, 0.004).press("Add it");
        Person keeper = day.visit(operator.inviteByLink(), PHONE).createLogin("Li Na", "lina");
        // The firm works day and night, so that the journey can run at any hour.
        keeper.follow("Inventory").follow("Opening hours");
        keeper.page().locator("main input[type=time]").nth(0).fill("00:00");
        keeper.page().locator("main input[type=time]").nth(1).fill("00:00");
        keeper.press("Copy Monday to all days").press("Save").sees("Saved");

        keeper.follow("Inventory")
                .press("Add a home service")
                .fill("Name", "日常保洁")
                .fill("Per hour", "40")
                .fill("Shortest visit", "120");
        look(keeper, "add");
        keeper.press("Add").sees("Each number is one worker");
        keeper.page().locator("summary").getByText("Second language").click();
        keeper.page().getByText("Booking rules").click();
        keeper.fill("Name in a second language", "Home cleaning")
                .fill("Notice", "0")
                .press("Save")
                .sees("Saved");
        look(keeper, "service");
        return keeper;
    }

    /// Counts the taps from the home page to the arrival code, without those in the wallet.
    private void bookAndPay(Person resident) {
        Page page = resident.page();
        page.exposeFunction("countTap", _ -> taps.incrementAndGet());
        page.addInitScript("""
                Object.defineProperty(navigator, 'userAgent', { value: 'Android Mobile' });
                if (location.pathname.startsWith('/resident/')) addEventListener('pointerdown', () => countTap(), true);""");
        resident.standAt(CITY.lat(), CITY.lng());
        resident.open("/resident/search/?q=保洁").sees("Home cleaning").open("/resident/");

        type(page.getByRole(AriaRole.SEARCHBOX), "cleaning").press("Enter");
        resident.sees("Home cleaning");
        look(resident, "search");
        resident.follow("Home cleaning").sees("within 3 km");
        look(resident, "service-page");
        page.locator(".hours button:enabled").first().click();
        resident.press("Enter the address").press("Use my location").sees("The worker comes to this address");
        type(page.getByLabel("Address", new Page.GetByLabelOptions().setExact(true)), ADDRESS);
        type(resident.field("Phone for the worker"), CITY.phone() + "3");
        look(resident, "address");
        resident.press("Use this address").sees("Only the worker who comes");
        look(resident, "form");
        resident.pressStartingWith("Pay and book").sees("Alipay");
        look(resident, "pay");
        resident.press("Pay ¥80.00");
        page.waitForURL(url -> !url.contains("/resident/"));
        resident.pressStartingWith("Pay now").sees("Arrival code");
        look(resident, "booked");
        System.out.printf("The resident tapped %d times from the home page to the arrival code%n", taps.get());
    }

    private void visit(Person keeper, Person resident) {
        keeper.follow("Today");
        // Shortly before midnight, the first free time is tomorrow.
        if (!resident.page().locator(".done-head").innerText().contains("Today")) {
            boolean isBeforeMidnight = LocalTime.now(CITY.zone()).getHour() == 23;
            keeper.open("/keeper/#/day/" + LocalDate.now(CITY.zone()).plusDays(isBeforeMidnight ? 1 : 0));
        }
        PlaywrightAssertions.assertThat(keeper.sees("I am leaving").page().locator("body"))
                .not()
                .containsText(ADDRESS);
        look(keeper, "today");
        keeper.press("I am leaving").sees(ADDRESS).sees("Call");
        look(keeper, "left");
        resident.sees("Li Na has been on the way");
        look(resident, "on-the-way");

        String code = resident.code();
        keeper.fill("Arrival code", code.equals("000000") ? "111111" : "000000")
                .press("Arrived")
                .sees("Incorrect code");
        keeper.fill("Arrival code", code).press("Arrived").sees("Finish");
        look(keeper, "arrived");
        resident.sees("In progress");
        PlaywrightAssertions.assertThat(
                        keeper.press("Finish").sees("Visit finished").page().locator("body"))
                .not()
                .containsText(ADDRESS);
    }

    private void checkTheMoney(Person keeper, Person resident) {
        resident.sees("Completed")
                .follow("Receipt")
                .sees("Bright Homes")
                .sees("Home cleaning")
                .sees("Alipay");
        PlaywrightAssertions.assertThat(resident.page().locator(".receipt .sum"))
                .hasText(Pattern.compile("Total\\s*¥80.00"));
        look(resident, "receipt");

        keeper.follow("Income");
        for (String figure : List.of("Next payout", "Income")) {
            PlaywrightAssertions.assertThat(keeper.page().locator(".figures [aria-label='" + figure + "'] .cost"))
                    .hasText("¥80.00");
        }
        look(keeper, "statement");
    }

    private static Locator type(Locator field, String text) {
        field.click();
        field.fill(text);
        return field;
    }

    private void look(Person person, String name) {
        person.page()
                .screenshot(new Page.ScreenshotOptions()
                        .setFullPage(person.page().locator("dialog[open]").count() == 0)
                        .setPath(outputs.resolve("%02d-%s.png".formatted(++screenshots, name))));
    }
}
