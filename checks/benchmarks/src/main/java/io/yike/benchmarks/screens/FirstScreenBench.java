package io.yike.benchmarks.screens;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/// `first-screen`: how long a resident on a weak signal waits for a page.
@Command(
        name = "first-screen",
        description =
                "Time until Home, a store's page and a tracking link show their content, at 150 ms and 1.6 Mbit/s.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class FirstScreenBench implements Callable<Integer> {

    /// A page has loaded its remaining parts when the line has been idle for this long.
    private static final Duration IDLE = Duration.ofMillis(400);

    /// A resident's pages store themselves for offline use, and this one last.
    private static final String CACHED_FOR_OFFLINE = """
            new Promise(done => setInterval(async () => (await caches.match('/resident/me/')) && done(), 100))""";

    private enum Page {
        HOME,
        STORE,
        TRACKING
    }

    private record Scenario(Page page, boolean isLoggedIn) {
        String label() {
            return page.name().toLowerCase(Locale.ROOT) + (isLoggedIn ? ", logged in" : ", guest");
        }
    }

    /// The times are in seconds. The frame and the bytes are those of the first visit.
    private record Visits(double frame, double first, double second, double kilobytes) {}

    private record City(URI gateway, DemoLinks links, SlowLine line, Map<Scenario, List<Visits>> results) {
        double median(Scenario scenario, ToDoubleFunction<Visits> figure) {
            double[] sorted = results.getOrDefault(scenario, List.of()).stream()
                    .mapToDouble(figure)
                    .sorted()
                    .toArray();
            return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        }
    }

    private static final List<Scenario> SCENARIOS = Stream.of(Page.values())
            .flatMap(page -> Stream.of(new Scenario(page, false), new Scenario(page, true)))
            .toList();

    @Parameters(paramLabel = "URL", description = "The gateway of a running demo, such as http://localhost:8080.")
    private URI gateway = URI.create("");

    @Option(names = "--against", paramLabel = "URL", description = "Another running demo, which is measured in turn.")
    private @Nullable URI against;

    @Option(
            names = "--visits",
            paramLabel = "N",
            description = "First visits of each page, user and demo (default: 5).")
    private int visits = 5;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<URI> gateways =
                Stream.concat(Stream.of(gateway), Stream.ofNullable(against)).toList();
        if (visits < 1 || visits > 100) {
            throw new ParameterException(spec.commandLine(), "--visits must be between 1 and 100, not " + visits);
        }
        if (gateways.stream().anyMatch(url -> !"http".equals(url.getScheme()) || url.getPort() < 0)) {
            throw new ParameterException(spec.commandLine(), "a URL must have the form http://HOST:PORT");
        }
        List<City> cities = new ArrayList<>();
        Map<Integer, Integer> proxies = new HashMap<>();
        try {
            for (URI url : gateways) {
                City city = new City(url, DemoLinks.of(url), new SlowLine(url), new HashMap<>());
                cities.add(city);
                if (proxies.put(city.links().home().getPort(), city.line().port()) != null) {
                    throw new ParameterException(spec.commandLine(), "the two demos must have different ports");
                }
            }
            try (var browser = new Chromium(proxies)) {
                measure(browser, cities);
            }
            report(cities);
        } finally {
            for (City city : cities) {
                city.line().close();
            }
        }
        return ExitCode.OK;
    }

    private void measure(Chromium browser, List<City> cities) throws IOException, InterruptedException {
        print("warming up");
        for (City city : cities) {
            for (Page page : Page.values()) {
                Chromium.Window window = open(browser, city, true);
                visit(window, city, page);
                window.close();
            }
        }
        for (int round = 1; round <= visits; round++) {
            for (Scenario scenario : SCENARIOS) {
                for (City city : cities) {
                    Visits times = visitTwice(browser, city, scenario);
                    city.results()
                            .computeIfAbsent(scenario, _ -> new ArrayList<>())
                            .add(times);
                    print(String.format(
                            Locale.ROOT,
                            "visit %d, %s, %s: frame %.2f s, first %.2f s, second %.2f s",
                            round,
                            city.gateway(),
                            scenario.label(),
                            times.frame(),
                            times.first(),
                            times.second()));
                }
            }
        }
    }

    private static Visits visitTwice(Chromium browser, City city, Scenario scenario)
            throws IOException, InterruptedException {
        SlowLine line = city.line();
        Chromium.Window window = open(browser, city, scenario.isLoggedIn());
        long before = line.downloadedBytes();
        line.setSlow(true);
        JsonNode first = visit(window, city, scenario.page());
        long bytes = line.downloadedBytes() - before;

        line.setSlow(false);
        if (scenario.isLoggedIn() && scenario.page() != Page.TRACKING) {
            window.evaluate(CACHED_FOR_OFFLINE);
        }
        while (line.idleFor().compareTo(IDLE) < 0) {
            Thread.sleep(50);
        }
        window.open("about:blank");

        line.setSlow(true);
        JsonNode second = visit(window, city, scenario.page());
        window.close();
        return new Visits(
                first.path("frame").asDouble() / 1000,
                first.path("content").asDouble() / 1000,
                second.path("content").asDouble() / 1000,
                bytes / 1000.0);
    }

    private static Chromium.Window open(Chromium browser, City city, boolean isLoggedIn)
            throws IOException, InterruptedException {
        try (InputStream script =
                Objects.requireNonNull(FirstScreenBench.class.getResourceAsStream("first-screen.js"))) {
            Chromium.Window window = browser.new Window(new String(script.readAllBytes(), StandardCharsets.UTF_8));
            if (isLoggedIn) {
                window.setCookie(city.links().home(), city.links().cookie());
            }
            return window;
        }
    }

    private static JsonNode visit(Chromium.Window window, City city, Page page)
            throws IOException, InterruptedException {
        URI link = switch (page) {
            case HOME -> city.links().home();
            case STORE -> city.links().poster();
            case TRACKING -> city.links().tracking();
        };
        window.open(link.toString());
        return window.evaluate("firstScreen");
    }

    private void report(List<City> cities) {
        for (City city : cities) {
            print("\n" + city.gateway() + ", median of " + visits);
            print("| page | frame, s | first visit, s | second visit, s | first visit, kB |\n|---|---|---|---|---|");
            for (Scenario scenario : SCENARIOS) {
                print(String.format(
                        Locale.ROOT,
                        "| %s | %.2f | %.2f | %.2f | %.0f |",
                        scenario.label(),
                        city.median(scenario, Visits::frame),
                        city.median(scenario, Visits::first),
                        city.median(scenario, Visits::second),
                        city.median(scenario, Visits::kilobytes)));
            }
        }
        if (cities.size() == 2) {
            print("\nratio of the first visits");
            for (Scenario scenario : SCENARIOS) {
                print(String.format(
                        Locale.ROOT,
                        "%s: %.2f",
                        scenario.label(),
                        cities.getFirst().median(scenario, Visits::first)
                                / cities.getLast().median(scenario, Visits::first)));
            }
        }
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }
}
