package io.yike.local.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.yike.local.DemoCity;
import io.yike.local.Player;
import io.yike.local.city.api.BrowserSession;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/// An address for each person of the demo city whom a visitor can be. It logs in as a browser would, by the
/// login page, and hands the cookie on: browsers send a host's cookies to all of its ports. Each person has a
/// host, `clerk.localhost`, which browsers take for this machine: so one browser can be several people at once.
/// Only this machine reaches it, and the platform has no such door.
public final class OneClickLogins implements AutoCloseable {

    private static final String HOST = "Host";
    private static final String COURIER = "courier";

    /// In an address: a visitor orders and brings what is ordered, and nobody else does.
    private static final String ALONE = "alone";

    private final URI gateway;
    private final DemoCity city;
    private final List<Player> players;
    private final String threeWindows;
    private final HttpServer server;

    /// @param gateway where browsers reach the platform
    public OneClickLogins(URI gateway, DemoCity city) throws IOException {
        this.gateway = gateway;
        this.city = city;
        this.players = city.players();
        try (var page = Objects.requireNonNull(OneClickLogins.class.getResourceAsStream("three-windows.html"))) {
            this.threeWindows = new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        players.forEach(player -> server.createContext("/" + player.name(), exchange -> welcome(exchange, player)));
        server.createContext("/order", this::showWindows);
        server.createContext("/keypad", new VendingKeypad(city));
        server.start();
    }

    String announcement() {
        return players.stream()
                .map(player -> "  %-42s  %s%n".formatted(address(player), player.who()))
                .collect(Collectors.joining(
                        "",
                        "Open in a browser, logged in as\n",
                        "  %-42s  one order in three windows: buy, accept and deliver it%n".formatted(address())
                                + "  %-42s  the keypad of the vending machine at the resident's building%n"
                                        .formatted(address("localhost", "keypad"))));
    }

    URI address(Player player) {
        return address(player.name() + ".localhost", player.name());
    }

    /// Of the page that opens windows.
    public URI address() {
        return address("localhost", "order");
    }

    private URI address(String host, String path) {
        return URI.create("http://%s:%d/%s".formatted(host, server.getAddress().getPort(), path));
    }

    private void showWindows(HttpExchange exchange) throws IOException {
        try (exchange) {
            var page = threeWindows.replace("{gateway}", "http://localhost:" + gateway.getPort());
            for (var player : players) {
                page = page.replace("{" + player.name() + "}", address(player).toString());
            }
            answer(exchange, 200, "text/html;charset=UTF-8", page);
        }
    }

    private void welcome(HttpExchange exchange, Player player) throws IOException {
        try (exchange) {
            var cookie = BrowserSession.open(gateway, player.login()).cookie();
            exchange.getResponseHeaders()
                    .add("Set-Cookie", cookie + "; Path=/; HttpOnly; SameSite=Lax; Max-Age=2592000");
            city.welcome(player);
            boolean isAlone = ALONE.equals(exchange.getRequestURI().getQuery());
            if (player.name().equals(COURIER) && isAlone) {
                city.leaveRoundToVisitor();
            }
            if (!isAlone) {
                city.prepareWorkFor(player);
            }
            // The cookie belongs to the name by which the browser came.
            var host =
                    String.valueOf(exchange.getRequestHeaders().getFirst(HOST)).replaceAll(":\\d+$", "");
            exchange.getResponseHeaders()
                    .set("Location", "http://%s:%d%s".formatted(host, gateway.getPort(), player.page()));
            exchange.sendResponseHeaders(303, -1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException failure) {
            answer(exchange, 502, "text/plain", "Login failed: " + failure.getMessage() + "\n");
        }
    }

    static void answer(HttpExchange exchange, int status, String type, String text) throws IOException {
        var content = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, content.length);
        exchange.getResponseBody().write(content);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
