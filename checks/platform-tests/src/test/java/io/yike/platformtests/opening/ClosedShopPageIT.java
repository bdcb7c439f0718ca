package io.yike.platformtests.opening;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.yike.cli.engine.Folders;
import io.yike.cli.process.Ports;
import io.yike.demo.provider.DemoAccounts;
import io.yike.demo.provider.SandboxProvider;
import io.yike.pages.Browsers;
import io.yike.platformtests.opening.InstallGuide.Step;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// In an empty real city, orders reach a shop whose pages are closed: by email, by SMS and on a simulated cloud
/// printer. Screenshots are left in `target/opening/alerts`.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class ClosedShopPageIT {

    private static final District CITY = District.QINGLU;
    private static final Path OUTPUTS = Path.of("target", "opening", "alerts").toAbsolutePath();
    private static final String PROVIDER_KEY = "the-key-of-the-simulators";
    private static final String MAILBOX = "rui@example.org";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path folder;

    private final GreenMail mail =
            new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP).dynamicPort());

    @Test
    void ordersReachAShopByEmailBySmsAndOnPaper() throws Exception {
        int port = Ports.findFree();
        String url = "http://localhost:" + port;
        Folders.delete(OUTPUTS);
        try (var browsers = new Browsers();
                var simulators = SandboxProvider.start(0, folder.resolve("effects"), PROVIDER_KEY)) {
            mail.start();
            var release = UnpackedPackage.in(folder, CITY.extract(folder), OUTPUTS);
            String init = release.script(Step.INIT)
                    .replace("--name Porto", "--name " + CITY.name())
                    .replace("--country PT", "--country " + CITY.country())
                    .replace("https://yike.example.org", url);
            release.asServiceUser("init", init + " --port " + port).succeeds();
            configure(release.data(), simulators.uri());
            var day = new FirstDay(CITY, url, browsers, mail, OUTPUTS);
            try (var serve = release.asServiceUser("serve", "exec " + release.script(Step.SERVE))) {
                String invitation = serve.ready().replaceFirst("(?s).*\\s(\\S+invitation\\S+).*", "$1");
                try {
                    Person operator = day.visit(invitation, 1280).createLogin("Ana", "ana");
                    Person clerk = day.openStore(operator);
                    Person courier = day.hireCourier(operator);
                    look(courier.open("/courier/?welcome").sees("no offer reaches you"), "courier")
                            .follow("Set up later");
                    Person resident = day.signUpResident();
                    Person devices = day.visit(simulators.uri() + "/inbox", 390);
                    addAnEmailAddress(clerk, operator);
                    getAnOrderByEmailAndThenBySms(resident, devices);
                    connectAPrinter(clerk);
                    deliverByThePrintedCodeAlone(resident, courier, devices);
                    runOutOfPaper(resident, clerk, devices);
                    printACounterOrder(clerk, devices);
                    askAKeeper(day, operator);
                } finally {
                    day.closeWindows("end-");
                }
            }
            assertThat(browsers.complaints()).isEmpty();
        } finally {
            mail.stop();
        }
    }

    private void addAnEmailAddress(Person clerk, Person operator) throws Exception {
        operator.open("/city/?view=stores")
                .page()
                .getByText("Stores that get no alerts: 1")
                .click();
        look(operator, "console");
        clerk.page().setViewportSize(390, 844);
        look(clerk.sees("no new order reaches you"), "board").follow("With this page closed");
        look(clerk.sees("No address added").sees("Connect a printer"), "welcome")
                .fill("Email address", MAILBOX)
                .press("Send code");
        clerk.fill("Verification code", awaitMail("").replaceFirst("(?s).*?\\b(\\d{6})\\b.*", "$1"))
                .fill("Your password", Person.PASSWORD)
                .press("Confirm address")
                .sees("Remove address")
                .press("Send a test alert")
                .sees("Test sent · r•••@example.org")
                .sees("Test sent · •••• 0011");
        awaitMail("Test alert");
        clerk.follow("Done");
        assertThat(clerk.page().getByText("no new order reaches you")).isHidden();
        assertThat(call(operator, "GET", "/v1/unreachable-parties?kind=store", "null")
                        .required("total")
                        .asInt())
                .isZero();
        leaveTheApp(clerk);
    }

    private void getAnOrderByEmailAndThenBySms(Person resident, Person devices) throws Exception {
        resident.standAt(CITY.lat() + 0.0003, CITY.lng());
        resident.follow("Choose address")
                .press("Use my location")
                .sees("OpenStreetMap contributors")
                .fill("Address", "20 Garden Street")
                .press("Deliver here");
        checkOut(resident).fill("Phone", CITY.phone() + "3").press("Save address");
        place(resident);

        assertThat(awaitMail("New order")).contains("Corner shop");
        awaitText(devices, "订单仍在等待接单");
        cancel(resident);
    }

    private static void connectAPrinter(Person clerk) {
        clerk.open("/store/#/handling").field("Accept orders automatically").check();
        clerk.press("Save order handling")
                .sees("Saved")
                .follow("Settings")
                .press("Connect a printer")
                .fill("Printer number", "4004 500 001")
                .fill("Printer key", DemoAccounts.PRINTER_KEY);
        look(clerk, "connect").press("Save").sees("The test page has printed");
        look(clerk.press("Send a test alert").sees("Test sent"), "settings");
        leaveTheApp(clerk);
    }

    private static void deliverByThePrintedCodeAlone(Person resident, Person courier, Person devices) {
        courier.standAt(CITY.lat() + 0.0001, CITY.lng());
        place(checkOut(resident));
        awaitText(devices.open("/printer"), "#1");
        String ticket = devices.page().locator("pre").first().innerText();
        assertThat(ticket).contains(CITY.item(), "6901234567892").doesNotContain("Garden Street");

        courier.button("Accept").click(new Locator.ClickOptions().setTimeout(360_000));
        courier.press("Arrived at store")
                .enter(ticket.replaceFirst("(?s).*(\\d{3}) (\\d{3})\\s*", "$1$2"))
                .press("Arrived at customer");
        courier.page().locator("main label").getByText("Collected").click();
        courier.enter(resident.code());
        resident.sees("Delivered");
        assertThat(devices.open("/printer").page().getByText("#1")).hasCount(1);
    }

    private void runOutOfPaper(Person resident, Person clerk, Person devices) throws Exception {
        devices.press("Take the paper out").sees("Out of paper");
        place(checkOut(resident));
        awaitMail("Ticket not printed");
        look(clerk.open("/store/").sees("Ticket #2 has not printed: out of paper"), "out-of-paper");

        cancel(resident);
        awaitText(clerk, "The last ticket has not printed");
        awaitText(devices.press("Put paper in"), "Cancelled");
        assertThat(devices.page().getByText("#2")).hasCount(1);
    }

    private static void printACounterOrder(Person clerk, Person devices) {
        String storeId =
                call(clerk, "GET", "/v1/stores", "null").at("/items/0/id").asString();
        call(clerk, "PUT", "/v1/stores/" + storeId + "/printer", """
                {"machineCode": "4004500001", "paperWidth": 58, "language": "zh"}""");
        call(clerk, "POST", "/v1/orders", """
                {"kind": "counter", "storeId": "%s", "fulfilment": "delivery", "payment": {"method": "cash"},
                 "lines": [{"sku": "6901234567885", "quantity": 2, "unitPrice": {"amount": 349, "currency": "CNY"}}],
                 "destination": {"point": {"lat": %s, "lng": %s}, "address": "宁海路 88 号"},
                 "recipient": {"name": "林美华", "phone": "+8613800005678", "note": "<FS2>不要敲门"}}
                """.formatted(storeId, CITY.lat() + 0.001, CITY.lng()));

        awaitText(devices, "#3");
        look(devices.sees("应收").sees("不要敲门").sees("林* 尾号 5678"), "tickets");
        clerk.page().setViewportSize(1280, 800);
        look(clerk.follow("Settings").press("中文").sees("发送测试提醒").sees("上次打印"), "settings-zh");
    }

    private static void askAKeeper(FirstDay day, Person operator) {
        operator.open("/city/?view=facilities&id=new").fill("Name", "Community house");
        day.place(operator, 0.001).press("Add it");
        Person keeper = day.visit(operator.inviteByLink(), 390).createLogin("Rosa", "rosa");

        keeper.sees("How can we reach you?").press("Send a test alert").sees("Nothing was sent");
        look(keeper, "keeper-welcome").follow("Set up later");
        look(keeper.sees("no booking request reaches you. Set up alerts"), "keeper-day");
        operator.open("/city/?view=facilities").sees("Facilities that get no alerts: 1");
    }

    private static Person checkOut(Person resident) {
        return resident.open("/resident/shop/")
                .press("Add to cart: " + CITY.item())
                .press("Check out");
    }

    private static void place(Person resident) {
        resident.sees("Cash on delivery")
                .pressStartingWith("Place order " + CITY.sign())
                .page()
                .waitForURL("**/resident/order/**");
    }

    private static void cancel(Person resident) {
        String orderId = call(resident, "GET", "/v1/orders?limit=1", "null")
                .at("/items/0/orderId")
                .asString();
        String order = "/v1/orders/" + orderId;
        JsonNode fee =
                call(resident, "GET", order + "/cancellation-terms", "null").path("fee");
        call(resident, "POST", order + "/cancel", "{\"reason\": \"changed_mind\", \"feeAtMost\": " + fee + "}");
    }

    /// Keeps the login, but runs none of the app's code.
    private static void leaveTheApp(Person clerk) {
        clerk.open("/icon.svg");
    }

    private static JsonNode call(Person person, String method, String path, String body) {
        return JsonMapper.shared().valueToTree(person.page().evaluate("""
                async ([method, path, body]) => {
                  const { requestJson, newIdempotencyKey } = await yikeModules.load('/shared/api.js');
                  return requestJson(method, path, { body: JSON.parse(body) ?? undefined, key: newIdempotencyKey() });
                }""", List.of(method, path, body)));
    }

    private static void awaitText(Person person, String text) {
        person.page().getByText(text).first().waitFor(new Locator.WaitForOptions().setTimeout((double)
                        PATIENCE.toMillis()));
    }

    /// Returns the text of the shop's first email whose subject contains these words.
    private String awaitMail(String subject) throws Exception {
        return String.valueOf(await(subject)
                .atMost(PATIENCE)
                .until(() -> findMail(subject), Optional::isPresent)
                .orElseThrow()
                .getContent());
    }

    private Optional<MimeMessage> findMail(String subject) throws Exception {
        for (MimeMessage message : mail.getReceivedMessagesForDomain(MAILBOX)) {
            if (message.getSubject().contains(subject)) {
                return Optional.of(message);
            }
        }
        return Optional.empty();
    }

    private static Person look(Person person, String name) {
        person.page()
                .screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(OUTPUTS.resolve(name + ".png")));
        return person;
    }

    private void configure(Path data, URI simulators) throws IOException {
        Files.writeString(
                data.resolve("yike.yaml"),
                """

                smtp.host: 127.0.0.1
                smtp.port: %s
                smtp.security: none
                smtp.from: city@example.org
                aliyun.url: %s
                aliyun.key-id: %s
                aliyun.sign-name: %s
                templates.sms.store-offer-reminded: SMS_1 title time
                yilianyun.url: %s/v2
                yilianyun.client-id: %s
                """.formatted(
                                mail.getSmtp().getPort(),
                                simulators,
                                DemoAccounts.ALIYUN_KEY_ID,
                                DemoAccounts.ALIYUN_SIGN_NAME,
                                simulators,
                                DemoAccounts.YILIANYUN_CLIENT_ID),
                StandardOpenOption.APPEND);
        var accounts = new DemoAccounts(folder, PROVIDER_KEY);
        Files.writeString(
                data.resolve("secrets.properties"),
                "\naliyun=" + accounts.aliyunSecret() + "\nyilianyun=" + accounts.yilianyunSecret() + "\n",
                StandardOpenOption.APPEND);
    }
}
