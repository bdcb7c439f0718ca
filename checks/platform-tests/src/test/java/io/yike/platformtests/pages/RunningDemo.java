package io.yike.platformtests.pages;

import static io.yike.platformtests.pages.ShoppingJourneyIT.button;
import static io.yike.platformtests.pages.ShoppingJourneyIT.link;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.cli.process.Ports;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.Wiring;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.cli.DemoSite;
import io.yike.demo.stack.LocalStack;
import io.yike.drills.check.StackCheck;
import io.yike.pages.Browsers;
import io.yike.platformtests.RecordingNarrator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/// The platform with its demo city and a browser, shared by all journeys of a test run.
///
/// To try a journey on a platform that is already running, set `-Dyike.players=http://localhost:PORT` to the link
/// that `./yike up` prints, `-Dyike.data=DIR` to its data folder, and optionally `-Dyike.pages=PORT` to a development
/// server for the pages.
public final class RunningDemo implements AutoCloseable {

    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

    /// These payment methods are offered only to a browser that identifies as a phone. Other browsers pay by token.
    private static final String PHONE_WAYS = "wechat_h5,alipay_wap";

    private final Browsers browsers = new Browsers();
    private final CompletableFuture<String> sampleData = new CompletableFuture<>();
    private final List<AutoCloseable> opened;
    private final URI players;
    private final DataFolder data;
    private final @Nullable StackAddresses addresses;

    private RunningDemo(String folder, String ways, boolean hasSampleData) throws Exception {
        var running = System.getProperty("yike.players");
        if (running != null) {
            players = URI.create(running);
            data = new DataFolder(Path.of(Objects.requireNonNullElse(System.getProperty("yike.data"), "../../.yike")));
            opened = List.of();
            addresses = null;
            return;
        }
        data = new DataFolder(Path.of("target", folder));
        data.wipe();
        var site = new DemoSite(new Ports().take(0));
        var environment = new HashMap<>(Map.of(
                "YIKE_CHECKOUT_WAYS",
                ways,
                DemoSite.URL_VARIABLE,
                site.address().toString()));
        if (hasSampleData) {
            environment.putAll(DemoSite.DEADLINES_FOR_PEOPLE);
        }
        var stack = new LocalStack(CHECKOUT, data, Layout.QUICK, environment, new RecordingNarrator(), Wiring.DIRECT);
        addresses = stack.start();
        var city = new SyntheticCity(addresses, 1, Clock.systemUTC());
        city.load();
        city.open();
        site.open(addresses, stack.amqp(), city);
        players = site.address();
        opened = List.of(site, city, stack::stop);
        if (hasSampleData) {
            city.addSampleData(providerKey(), sampleData::complete);
        }
    }

    /// Starts a separate platform with sample data, as `./yike up` does. The platform that the journeys share has
    /// none.
    static RunningDemo withSampleData() throws Exception {
        return new RunningDemo("sample-data", PHONE_WAYS, true);
    }

    /// Starts a separate platform that also takes payments inside WeChat.
    static RunningDemo inWeChat() throws Exception {
        return new RunningDemo("in-wechat", PHONE_WAYS + ",wechat_jsapi", false);
    }

    /// Waits for the line that reports the sample data.
    String awaitSampleData() throws Exception {
        return addresses == null ? "sample data added" : sampleData.get(5, TimeUnit.MINUTES);
    }

    /// Checks the invariants. This works only on a platform that the test has started.
    List<Invariant> invariants() throws IOException {
        return new StackCheck(Objects.requireNonNull(addresses), providerKey(), Clock.systemUTC()).check();
    }

    /// The addresses and credentials of a platform that the test has started.
    public StackAddresses addresses() {
        return Objects.requireNonNull(addresses, "this test does not work with -Dyike.players");
    }

    String providerKey() throws IOException {
        return data.secrets().get("payment-provider");
    }

    /// Opens a browser window as a person of the demo city, on that person's page.
    ///
    /// @param player such as `clerk`, which also triggers an order at the store, or `clerk?alone`, which does not
    /// @param settings stored browser preferences, such as `size=elder`
    Page visit(String player, int width, String language, String... settings) {
        var page = browsers.open(
                "http://%s.localhost:%d/%s".formatted(player.replaceFirst("\\?.*", ""), players.getPort(), player),
                width,
                language,
                settings);
        var developmentServerPort = System.getProperty("yike.pages");
        if (developmentServerPort != null) {
            page.navigate(page.url().replaceFirst(":\\d+/", ":" + developmentServerPort + "/"));
        }
        return page;
    }

    /// The link that `./yike up` prints last.
    URI frontPage() {
        return players.resolve("/");
    }

    /// A window in which no user is logged in.
    Page open(URI address, int width, String language) {
        return browsers.open(address.toString(), width, language);
    }

    /// Opens a phone as a new resident, who shares no orders, bookings or drop-offs with other journeys.
    Page signUpResident() throws IOException {
        URI gateway = data.findRunning("gateway|services").orElseThrow();
        String number = "139%08d".formatted(Math.floorMod(System.nanoTime(), 100_000_000));
        Page phone = open(gateway.resolve("/session/start?to=/resident/"), 390, "en-GB");
        link(phone, "Residents: use a verification code").click();
        phone.getByLabel("Phone number or email address").fill(number);
        button(phone, "Send me a code").click();
        phone.getByLabel("Code", new Page.GetByLabelOptions().setExact(true)).fill(codeSentTo(number));
        button(phone, "Log in").click();
        phone.waitForURL(url -> "/resident/".equals(URI.create(url).getPath()));
        return phone;
    }

    /// Waits for the SMS, which is sent in the background, and returns its verification code.
    String codeSentTo(String number) throws IOException {
        URI simulators = data.findRunning("payment-provider").orElseThrow();
        Page inbox = open(simulators.resolve("/inbox?to=" + number), 390, "en-GB");
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> {
            inbox.reload();
            return inbox.locator("li b").count() > 0;
        });
        return inbox.locator("li b").first().innerText();
    }

    /// Makes a nearby resident order at the clerk's store.
    void orderNextDoor() {
        try (var http = HttpClient.newHttpClient()) {
            http.send(
                    HttpRequest.newBuilder(players.resolve("/clerk")).build(), HttpResponse.BodyHandlers.discarding());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /// The platform's data folder.
    DataFolder data() {
        return data;
    }

    void closeWindows() {
        browsers.closeWindows();
    }

    /// The browser errors since the last call.
    List<String> browserErrors() {
        var errors = List.copyOf(browsers.complaints());
        browsers.complaints().clear();
        return errors;
    }

    @Override
    public void close() throws Exception {
        browsers.close();
        for (var each : opened) {
            each.close();
        }
    }

    /// Injects the shared demo into test methods, and closes it after the last test.
    public static final class Resolver implements ParameterResolver, TestExecutionExceptionHandler, AfterEachCallback {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == RunningDemo.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return store(context).computeIfAbsent(RunningDemo.class, _ -> open(), RunningDemo.class);
        }

        /// An open window keeps polling, which slows down all later journeys.
        @Override
        public void afterEach(ExtensionContext context) {
            var demo = store(context).get(RunningDemo.class, RunningDemo.class);
            if (demo != null) {
                demo.browsers.closeWindows();
            }
        }

        /// In a browser, a lost order looks like a slow page. The invariants tell them apart, and `.ci/reports` accepts
        /// no retry of a test whose failure lists one.
        @Override
        public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
            var demo = store(context).get(RunningDemo.class, RunningDemo.class);
            if (demo == null || demo.addresses == null || failure instanceof TestAbortedException) {
                throw failure;
            }
            var broken = demo.invariants().stream()
                    .filter(invariant -> !invariant.held())
                    .toList();
            throw broken.isEmpty() ? failure : new AssertionError("Broken: " + broken, failure);
        }

        private static ExtensionContext.Store store(ExtensionContext context) {
            return context.getRoot().getStore(ExtensionContext.Namespace.create(RunningDemo.class));
        }

        private static RunningDemo open() {
            try {
                return new RunningDemo("journeys", PHONE_WAYS, false);
            } catch (Exception failure) {
                throw new IllegalStateException("the demo did not start", failure);
            }
        }
    }
}
