package io.yike.demo.cli;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.yike.cli.engine.AmqpAddress;
import io.yike.demo.DemoCity;
import io.yike.demo.ListenAddress;
import io.yike.demo.Player;
import io.yike.demo.StackAddresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// The demo's own web server, with the front page, the tours, the login links and the simulated devices. It
/// listens on the [ListenAddress] and is not part of the platform.
public final class DemoSite implements AutoCloseable {

    /// The gateway's variable for this site's URL.
    public static final String URL_VARIABLE = "YIKE_PAGES_DEMO_URL";

    /// The deadlines for a platform that people try by hand. A reader of the tours needs minutes for a step.
    public static final Map<String, String> DEADLINES_FOR_PEOPLE = Map.of(
            "YIKE_UNREACHABLE_AFTER", "15m",
            "YIKE_LAST_STORE_WAIT", "10m",
            "YIKE_DISPATCH_OFFERS_ANSWER_WITHIN", "10m");

    static final int DEFAULT_PORT = 8089;

    private static final Pattern LANGUAGE = Pattern.compile("(?:^|&)lang=([a-z]{2,3})(?:&|$)");

    private final HttpServer server;
    private List<Player> players = List.of();
    private @Nullable BusEvents events;

    /// Takes the port, so that the gateway can be started with the site's URL. Requests wait until [#open].
    ///
    /// @param port 0 for any free port
    public DemoSite(int port) throws IOException {
        this.server = HttpServer.create(new InetSocketAddress(ListenAddress.host(), port), 0);
    }

    /// The URL of the front page.
    public URI address() {
        return address("localhost", "");
    }

    /// Starts serving a city that is loaded and open.
    public void open(StackAddresses stack, AmqpAddress broker, DemoCity city) {
        players = city.players();
        var bus = new BusEvents(broker);
        var pages = new SiteFiles(stack.gateway());
        events = bus;

        var facts = JsonMapper.shared()
                .writeValueAsString(
                        Map.of("gateway", stack.gateway(), "provider", stack.paymentProvider(), "scene", city.scene()));
        players.forEach(player -> add("/" + player.name(), new OneClickLogin(stack.gateway(), city, player)));
        add(DeviceRoutes.PATH, new DeviceRoutes(city));
        city.tours().forEach((name, tour) -> add("/tour/" + name + "/", new TourRoutes(tour, bus)));
        for (String page : List.of("/inbox", "/printer")) {
            add(page, exchange -> {
                try (exchange) {
                    var simulator = stack.paymentProvider().resolve(page + "?lang=" + language(exchange));
                    exchange.getResponseHeaders().set("Location", simulator.toString());
                    exchange.sendResponseHeaders(303, -1);
                }
            });
        }
        add("/demo.json", exchange -> {
            try (exchange) {
                respond(exchange, 200, "application/json", facts);
            }
        });
        add("/", pages);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    private void add(String path, HttpHandler handler) {
        server.createContext(path, handler).getFilters().add(Filter.beforeHandler("language", DemoSite::keepLanguage));
    }

    /// Stores the language of `?lang=`, because each host name has its own cookies.
    private static void keepLanguage(HttpExchange exchange) {
        var language = LANGUAGE.matcher(String.valueOf(exchange.getRequestURI().getQuery()));
        if (language.find()) {
            exchange.getResponseHeaders()
                    .add("Set-Cookie", "YIKE_LANG=" + language.group(1) + "; Path=/; SameSite=Lax; Max-Age=31536000");
        }
    }

    /// The list of this site's links, for the demo's details.
    String links() {
        var line = "  %-42s  %s%n";
        return players.stream()
                .map(player ->
                        line.formatted(address(player.name() + ".localhost", player.name()), player.description()))
                .collect(Collectors.joining(
                        "",
                        "Open in a browser, logged in as\n",
                        line.formatted(address("localhost", "tour"), "the tour: buy, accept and deliver one order")
                                + line.formatted(
                                        address("localhost", "borrow"), "the tour: borrow a drill and return it")
                                + line.formatted(
                                        address("localhost", "recycle"), "the tour: earn credit and empty a bin")
                                + line.formatted(
                                        address("localhost", "bin"), "the keypad and scale of any recycling bin")
                                + line.formatted(
                                        address("localhost", "keypad"),
                                        "the keypad of the vending machine at the resident's building")));
    }

    private URI address(String host, String path) {
        return URI.create("http://%s:%d/%s".formatted(host, server.getAddress().getPort(), path));
    }

    /// The value of a query parameter; empty if it is absent.
    static String parameter(HttpExchange exchange, String name) {
        return Arrays.stream(String.valueOf(exchange.getRequestURI().getQuery()).split("&", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> pair.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    /// The visitor's language as far as the demo city has it, `zh` or `en`: that of `?lang=`, or else the browser's.
    static String language(HttpExchange exchange) {
        var chosen = parameter(exchange, "lang");
        var wanted =
                chosen.isEmpty() ? String.valueOf(exchange.getRequestHeaders().getFirst("Accept-Language")) : chosen;
        return wanted.startsWith("zh") ? "zh" : "en";
    }

    static boolean isPostFromOwnPage(HttpExchange exchange) {
        var headers = exchange.getRequestHeaders();
        return exchange.getRequestMethod().equals("POST")
                && ("http://" + headers.getFirst("Host")).equals(headers.getFirst("Origin"));
    }

    static void respondWithJson(HttpExchange exchange, Object body) throws IOException {
        respond(exchange, 200, "application/json", JsonMapper.shared().writeValueAsString(body));
    }

    static void respond(HttpExchange exchange, int status, String type, String text) throws IOException {
        var content = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Cache-Control", "no-cache");
        exchange.sendResponseHeaders(status, content.length);
        exchange.getResponseBody().write(content);
    }

    @Override
    public void close() {
        server.stop(0);
        if (events != null) {
            events.close();
        }
    }
}
