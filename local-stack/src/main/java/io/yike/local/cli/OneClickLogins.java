package io.yike.local.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.yike.local.DemoCity;
import io.yike.local.Player;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// An address for each person of the demo city whom a visitor can be. It logs in as a browser would, by the
/// login page, and hands the cookie on: browsers send a host's cookies to all of its ports. Each person has a
/// host, `clerk.localhost`, which browsers take for this machine: so one browser can be several people at once.
/// Only this machine reaches it, and the platform has no such door.
public final class OneClickLogins implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Pattern CSRF_FIELD = Pattern.compile("<input[^>]*name=\"_csrf\"[^>]*>");
    private static final Pattern VALUE = Pattern.compile("value=\"([^\"]*)\"");
    private static final String HOST = "Host";
    private static final String CLERK = "clerk";
    private static final String COURIER = "courier";

    /// In an address: a visitor orders and brings what is ordered, and nobody else does.
    private static final String ALONE = "alone";

    /// Through whose hands an order goes, from the left.
    private static final List<String> ONE_ORDER = List.of("resident", CLERK, COURIER);

    private final URI gateway;
    private final DemoCity city;
    private final List<Player> players;
    private final HttpServer server;

    /// @param gateway where browsers reach the platform
    public OneClickLogins(URI gateway, DemoCity city) throws IOException {
        this.gateway = gateway;
        this.city = city;
        this.players = city.players();
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        players.forEach(player -> server.createContext("/" + player.name(), exchange -> welcome(exchange, player)));
        server.createContext("/order", this::showWindows);
        server.start();
    }

    String announcement() {
        return players.stream()
                .map(player -> "  %-42s  %s%n".formatted(address(player), player.who()))
                .collect(Collectors.joining(
                        "",
                        "Open in a browser, and be\n",
                        "  %-42s  one order in three windows: buy it, accept it, bring it%n".formatted(address())));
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
            var links = ONE_ORDER.stream()
                    .flatMap(name ->
                            players.stream().filter(player -> player.name().equals(name)))
                    .map(player -> "<li><a target=\"%s\" href=\"%s?%s\">%s</a>"
                            .formatted(player.name(), address(player), ALONE, player.who()))
                    .collect(Collectors.joining());
            answer(exchange, 200, "text/html;charset=UTF-8", """
            <!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <title>One order, three windows</title>
            <style>body{font:1.1rem/1.5 system-ui;max-width:36rem;margin:3rem auto;padding:0 1rem}button{font:inherit;padding:.8rem 1.4rem}li{margin:.6rem 0}</style>
            <h1>One order, three windows</h1>
            <p>Buy something in the first, accept and pack it in the second, bring it in the third. The code that the courier asks for is in the first.</p>
            <p><button>Open all three</button></p><p>If the browser opens only one, open them one by one:</p><ol>%s</ol>
            <script>document.querySelector('button').onclick=()=>{const all=[...document.links],width=Math.floor(screen.availWidth/all.length);
            all.forEach((link,at)=>open(link.href,link.target,`left=${at*width},top=0,width=${width},height=${screen.availHeight}`))}</script></html>
            """.formatted(links));
        }
    }

    private void welcome(HttpExchange exchange, Player player) throws IOException {
        try (exchange) {
            logIn(player).forEach(cookie -> exchange.getResponseHeaders().add("Set-Cookie", cookie));
            city.welcome(player);
            boolean isAlone = ALONE.equals(exchange.getRequestURI().getQuery());
            if (player.name().equals(COURIER) && isAlone) {
                city.leaveRoundToVisitor();
            }
            if (player.name().equals(CLERK) && !isAlone) {
                city.orderNextDoor();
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

    private static void answer(HttpExchange exchange, int status, String type, String text) throws IOException {
        var content = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, content.length);
        exchange.getResponseBody().write(content);
    }

    /// @return the cookies that the platform gave
    private List<String> logIn(Player player) throws IOException, InterruptedException {
        var cookies = new CookieManager();
        try (var browser = HttpClient.newBuilder()
                .cookieHandler(cookies)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .connectTimeout(PATIENCE)
                .build()) {
            var page = browser.send(
                    request(gateway.resolve("/session/start?to=/")).build(), HttpResponse.BodyHandlers.ofString());
            var form = "username=%s&password=%s&_csrf=%s"
                    .formatted(
                            encoded(player.login().clientId()),
                            encoded(player.login().clientSecret()),
                            encoded(csrfToken(page.body())));
            browser.send(
                    request(page.uri())
                            .header("Content-Type", "application/x-www-form-urlencoded")
                            .POST(HttpRequest.BodyPublishers.ofString(form))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        }
        var given = cookies.getCookieStore().getCookies().stream()
                .filter(cookie -> cookie.getName().equals("yike"))
                .map(cookie -> "yike=" + cookie.getValue() + "; Path=/; HttpOnly; SameSite=Lax; Max-Age=2592000")
                .toList();
        if (given.isEmpty()) {
            throw new IOException("the login page rejected the credentials");
        }
        return given;
    }

    private static HttpRequest.Builder request(URI uri) {
        return HttpRequest.newBuilder(uri).timeout(PATIENCE).header("Accept", "text/html");
    }

    /// Of the login page's form.
    private static String csrfToken(String page) throws IOException {
        var field = CSRF_FIELD.matcher(page);
        var value = VALUE.matcher(field.find() ? Objects.toString(field.group()) : "");
        if (!value.find()) {
            throw new IOException("there is no login form");
        }
        return Objects.toString(value.group(1));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
