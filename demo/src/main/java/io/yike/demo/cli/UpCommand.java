package io.yike.demo.cli;

import io.yike.cli.commands.AddedCommand;
import io.yike.cli.commands.Console;
import io.yike.cli.commands.DataOption;
import io.yike.cli.commands.Supervision;
import io.yike.cli.commands.Yike;
import io.yike.cli.engine.Folders;
import io.yike.cli.process.Ports;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.FolderKind;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.SupervisorLock;
import io.yike.cli.stack.Wiring;
import io.yike.demo.DemoCity;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.stack.LocalStack;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "up",
        description = {
            "Starts everything, loads the demo city, shows one order, and keeps running.",
            "Ctrl-C stops everything.",
            "After kill -9, the processes that it started keep running until the next `up` or `down` on that folder."
        })
public final class UpCommand implements AddedCommand {

    private static final String CITY_NAME = "禾风";
    private static final String CITY_SECOND_NAME = "Hefeng";

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private BrokerOption broker = new BrokerOption();

    @Option(names = "--exit", description = "Stops after the demo. The exit code is 0 only if every invariant holds.")
    private boolean exit;

    @Option(names = "--orders", paramLabel = "N", description = "Simulates a day of N orders and prints a summary.")
    private @Nullable Integer orders;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Random seed for the demo city (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--instances",
            paramLabel = "1|2",
            description = "Instances of each service; 2 implies --separate (default: ${DEFAULT-VALUE}).")
    private int instances = 1;

    @Option(
            names = "--run",
            paramLabel = "COMMAND",
            description = "Runs a shell command once the demo is up. It gets YIKE_URL, and a platform's credentials in"
                    + " YIKE_CLIENT_ID and YIKE_CLIENT_SECRET.")
    private @Nullable String command;

    @Option(names = "--no-city", description = "Starts the services without the demo city.")
    private boolean noCity;

    @Option(
            names = "--no-sample-data",
            description = "Adds no past orders, bookings, stops or projects to the demo city. --exit implies it.")
    private boolean noSampleData;

    @Option(names = "--separate", description = "Runs each service in its own process, instead of all in one JVM.")
    private boolean separate;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The gateway's port (default: 8080, or a free port if that is in use).")
    private @Nullable Integer port;

    @Option(
            names = "--demo-port",
            paramLabel = "N",
            description = "The port of the front page and the tour (default: 8089, or a free port if that is in use).")
    private @Nullable Integer demoPort;

    @Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private final Console console = new Console(System.out);
    private final AtomicReference<@Nullable InvariantChecker> checker = new AtomicReference<>();
    private final AtomicReference<@Nullable LocalStack> started = new AtomicReference<>();
    private final AtomicReference<@Nullable DemoCity> demoCity = new AtomicReference<>();
    private final AtomicReference<@Nullable DemoSite> demoSite = new AtomicReference<>();

    @Override
    public Integer call() throws IOException {
        var begin = System.nanoTime() - timeInLauncher().toNanos();
        check();
        var folder = data.folder();
        return new Supervision(folder, console, this::stop)
                .run(() -> describeRunningStack(folder), () -> run(folder, begin));
    }

    private int run(DataFolder folder, long begin) throws IOException, StartFailed {
        var environment = broker.environment();
        var currency = LocalStack.currency(environment);
        if (!noCity) {
            FolderKind.requireDemo(folder);
            SyntheticCity.requireSeed(folder, seed);
            if (!currency.equals("CNY")) {
                throw new StartFailed("the demo city's prices are in CNY, not " + currency
                        + ". Add --no-city, or open a real city with `yike init`.");
            }
        }
        if (port != null) {
            environment.put("YIKE_PORT", port.toString());
        }
        if (!exit && orders == null) {
            DemoSite.DEADLINES_FOR_PEOPLE.forEach(environment::putIfAbsent);
        }
        if (!noCity && !environment.containsKey("YIKE_CITY_NAME")) {
            environment.put("YIKE_CITY_NAME", CITY_NAME);
            environment.putIfAbsent("YIKE_CITY_SECOND_NAME", CITY_SECOND_NAME);
        }
        if (!noCity && !exit) {
            var site = bindSite();
            demoSite.set(site);
            environment.put(DemoSite.URL_VARIABLE, site.address().toString());
        }
        console.line("Starting Yike; data in " + folder.root());
        if (exit) {
            var found = ServiceLoader.load(InvariantChecker.class)
                    .findFirst()
                    .orElseThrow(() -> new StartFailed("no invariant checker is on the class path"));
            checker.set(found);
            environment = found.watch(environment);
        }
        var layout = separate || instances > 1 ? new Layout.Separate(instances) : Layout.QUICK;
        var stack = new LocalStack(DataOption.checkout(), folder, layout, environment, console, Wiring.DIRECT);
        started.set(stack);
        var addresses = stack.startForOrders(early -> {
            if (!noCity) {
                var city = new SyntheticCity(early, seed, Clock.systemUTC());
                demoCity.set(city);
                city.prepareFirstOrder();
            }
        });
        var ready = since(begin);
        var city = demoCity.get();
        if (city == null) {
            stack.startRest();
            console.note("every part is healthy after " + Console.seconds(since(begin)));
            var details = Announcement.of(addresses, stack.bridge(), Announcement.anyBasket(currency));
            Folders.writePrivate(folder.of(Supervision.ANNOUNCEMENT), details);
            console.line(details);
            console.line(readyIn(ready));
            return end(folder, addresses, false);
        }
        console.note("the services for orders are healthy and returned a quote after " + Console.seconds(ready));
        console.note("Yike is open at " + addresses.gateway() + "; the link to the demo follows after the first order");
        console.line("One order:");
        var succeeded = city.showFirstOrder(console::line);
        console.note("the first order has ended after " + Console.seconds(since(begin)));
        stack.startRest();
        console.note("every part is healthy after " + Console.seconds(since(begin)));
        succeeded &= city.isShownOrderInEventFeed(console::note);
        console.note("demo city: " + city.load());
        city.open();
        if (exit) {
            boolean isVisited = city.makeOneVisit();
            console.note(isVisited ? "a visit to a resident's home is completed" : "a visit was not completed");
            succeeded &= isVisited;
        }
        if (orders != null) {
            console.line("A day of " + orders + " orders:");
            var day = city.day(orders, console.progressBar()::show);
            day.summary().forEach(console::line);
            succeeded &= day.explained();
        }
        if (command != null) {
            succeeded &= new UserCommand(command).run(addresses, console);
        }
        var site = demoSite.get();
        if (site == null) {
            var held = end(folder, addresses, true);
            return succeeded ? held : Yike.FAILED;
        }
        site.open(addresses, stack.amqp(), city);
        var details = Announcement.of(addresses, stack.bridge(), city.samples()) + site.links();
        var link = "Open the demo:%n%s".formatted(site.address());
        Folders.writePrivate(folder.of(Supervision.ANNOUNCEMENT), details + "\n" + link);
        Announcement.addToDocs(addresses, details);
        console.line("");
        console.line("Messages to residents appear in the demo inbox: " + addresses.paymentProvider() + "/inbox");
        console.line("Credentials, sample calls and all links: %s and %s/docs"
                .formatted(folder.of(Supervision.ANNOUNCEMENT), addresses.gateway()));
        console.line(readyIn(ready));
        console.line(link);
        if (!noSampleData) {
            city.addSampleData(providerKey(folder), outcome -> {
                console.note(outcome);
                console.line(link);
            });
        }
        return end(folder, addresses, true);
    }

    /// With `--exit`, checks the invariants and returns the exit code. Otherwise keeps running until a signal.
    private int end(DataFolder folder, StackAddresses addresses, boolean hasShownAnOrder) throws IOException {
        var found = checker.get();
        if (found == null) {
            return awaitSignal(folder, addresses);
        }
        return found.check(addresses, folder, hasShownAnOrder, console) ? Yike.OK : Yike.FAILED;
    }

    private static String providerKey(DataFolder folder) throws IOException {
        return folder.secrets().get("payment-provider");
    }

    /// @param ready the time until the services for orders were healthy and returned a quote
    private static String readyIn(Duration ready) {
        return "ready in %.0f s".formatted(ready.toMillis() / 1000.0);
    }

    private DemoSite bindSite() throws IOException, StartFailed {
        try (var ports = new Ports()) {
            if (demoPort == null) {
                boolean isGateways = port != null && port == DemoSite.DEFAULT_PORT;
                return new DemoSite(ports.take(isGateways ? 0 : DemoSite.DEFAULT_PORT));
            }
            if (ports.take(demoPort) != demoPort) {
                throw new StartFailed("--demo-port " + demoPort + " is in use");
            }
            return new DemoSite(demoPort);
        }
    }

    private int describeRunningStack(DataFolder folder) throws IOException {
        var announcement = folder.of(Supervision.ANNOUNCEMENT);
        console.line("already running, data in " + folder.root()
                + SupervisorLock.holder(folder)
                        .map(process -> ", process " + process.pid())
                        .orElse(""));
        if (Files.exists(announcement)) {
            console.line(Files.readString(announcement));
        } else {
            for (var part : folder.records().list()) {
                console.line("  %-18s %s".formatted(part.part(), part.address()));
            }
            console.line("it is still starting");
        }
        return Yike.OK;
    }

    private void check() {
        if (orders != null && orders < 1) {
            throw misuse("--orders must be at least 1");
        }
        if (instances != 1 && instances != 2) {
            throw misuse("--instances must be 1 or 2");
        }
        if (demoPort != null && (demoPort < 1 || demoPort > 65_535 || demoPort.equals(port))) {
            throw misuse("--demo-port must be from 1 to 65535, and differ from --port");
        }
        if (noCity && orders != null) {
            throw misuse("--orders cannot be used with --no-city");
        }
        if (noCity && command != null) {
            throw misuse("--run cannot be used with --no-city");
        }
    }

    private CommandLine.ParameterException misuse(String message) {
        return new CommandLine.ParameterException(spec.commandLine(), message);
    }

    /// Prints verification codes until a signal arrives. The shutdown hook then stops all parts.
    private int awaitSignal(DataFolder folder, StackAddresses addresses) throws IOException {
        try {
            new SentCodePrinter(addresses.paymentProvider(), providerKey(folder), console::line).watch();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Yike.OK;
    }

    private void stop() {
        var site = demoSite.getAndSet(null);
        if (site != null) {
            site.close();
        }
        var city = demoCity.getAndSet(null);
        if (city != null) {
            city.close();
        }
        var stack = started.get();
        if (stack != null) {
            stack.stop();
        }
        var watching = checker.getAndSet(null);
        if (watching != null) {
            watching.close();
        }
    }

    /// The time that the launcher script took before this JVM started.
    private static Duration timeInLauncher() {
        var begun = System.getenv("YIKE_BEGUN_AT");
        return begun == null || !begun.matches("\\d+")
                ? Duration.ZERO
                : Duration.ofMillis(Math.max(0, Clock.systemUTC().millis() - Long.parseLong(begun)));
    }

    private static Duration since(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime);
    }
}
