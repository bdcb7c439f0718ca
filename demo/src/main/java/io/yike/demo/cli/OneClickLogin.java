package io.yike.demo.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.yike.demo.DemoCity;
import io.yike.demo.Player;
import io.yike.demo.city.api.BrowserSession;
import java.io.IOException;
import java.net.URI;
import java.util.List;

/// The login link of one person of the demo city. It logs in through the real login page and passes the cookie on,
/// which works because browsers send a host's cookies to all of its ports.
///
/// Each person has their own host name, such as `clerk.localhost`, so one browser can be several people at once.
///
/// @param gateway the gateway's URL for browsers
record OneClickLogin(URI gateway, DemoCity city, Player player) implements HttpHandler {

    private static final String COURIER = "courier";

    /// The query parameter with which a visitor orders and delivers alone, without simulated buyers and couriers.
    private static final String ALONE = "alone";

    /// The query parameter with which the tour logs in its frames. It opens their pages itself.
    private static final String TOUR = "tour";

    /// The query parameter with the order on which the operator's app opens.
    private static final String ORDER = "order";

    /// The query parameter with the view on which the operator's app opens.
    private static final String VIEW = "view";

    /// The query parameter with the category on which the gap map opens.
    private static final String KIND = "kind";

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            logIn(exchange);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void logIn(HttpExchange exchange) throws IOException, InterruptedException {
        // The tour reads the status, so that it can retry a failed login.
        var origin = String.valueOf(exchange.getRequestHeaders().getFirst("Origin"));
        if (origin.matches("http://demo\\.localhost(:\\d+)?")) {
            exchange.getResponseHeaders().set("Access-Control-Allow-Origin", origin);
            exchange.getResponseHeaders().set("Access-Control-Allow-Credentials", "true");
        }
        String cookie;
        try {
            cookie = BrowserSession.openWithRetry(gateway, player.login()).cookie();
        } catch (IOException failure) {
            DemoSite.respond(exchange, 502, "text/plain", "Login failed: " + failure.getMessage() + "\n");
            return;
        }
        exchange.getResponseHeaders().add("Set-Cookie", cookie + "; Path=/; HttpOnly; SameSite=Lax; Max-Age=2592000");
        var parameters =
                List.of(String.valueOf(exchange.getRequestURI().getQuery()).split("&", -1));
        if (parameters.contains(TOUR)) {
            exchange.sendResponseHeaders(204, -1);
            return;
        }
        var language = DemoSite.language(exchange);
        city.handOverTo(player);
        if (!parameters.contains(ALONE)) {
            city.prepareWorkFor(player, language);
        } else if (player.name().equals(COURIER)) {
            city.leaveDeliveriesToVisitor();
        }
        var page = city.enter(player, language);
        var orderId = DemoSite.parameter(exchange, ORDER);
        var view = DemoSite.parameter(exchange, VIEW);
        if (orderId.matches("[0-9a-f-]{36}")) {
            page += "?view=orders&id=" + orderId;
        } else if (view.matches("[a-z]{1,20}")) {
            var kind = DemoSite.parameter(exchange, KIND);
            page += "?view=" + view + (kind.matches("[a-z_]{1,40}") ? "&kind=" + kind : "");
        }
        // The cookie belongs to the host name that the browser used, so the redirect keeps that name.
        var host = String.valueOf(exchange.getRequestHeaders().getFirst("Host")).replaceAll(":\\d+$", "");
        exchange.getResponseHeaders().set("Location", "http://%s:%d%s".formatted(host, gateway.getPort(), page));
        exchange.sendResponseHeaders(303, -1);
    }
}
