package io.yike.demo.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.yike.demo.city.api.PlainHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Serves the front page, the tours and the devices' pages. They use the web apps' styles, modules and map, which it
/// fetches from the gateway, because browsers load modules and icons only from a page's own origin.
final class SiteFiles implements HttpHandler {

    private static final Map<String, String> PAGES = Map.of(
            "/",
            "front.html",
            "/tour",
            "tour.html",
            "/order",
            "tour.html",
            "/borrow",
            "tour.html",
            "/recycle",
            "tour.html",
            "/keypad",
            "device.html",
            "/bin",
            "device.html",
            "/frame-check",
            "frame-check.html");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript");
    private static final Pattern OWN = Pattern.compile("/site/[a-z-]+\\.(css|js)");
    private static final Pattern FROM_GATEWAY =
            Pattern.compile("/(0|map)(/[\\w-]+)+(\\.\\w+)?|/icon\\.svg|/city\\.json");
    private static final List<String> FORWARDED_HEADERS = List.of("Content-Type", "Content-Encoding", "Cache-Control");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final URI gateway;

    SiteFiles(URI gateway) {
        this.gateway = gateway;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = String.valueOf(exchange.getRequestURI().getPath());
            if (FROM_GATEWAY.matcher(path).matches()) {
                forward(exchange, path);
            } else if (OWN.matcher(path).matches()) {
                serve(exchange, path.substring("/site/".length()));
            } else {
                serve(exchange, PAGES.getOrDefault(path, "none"));
            }
        }
    }

    private static void serve(HttpExchange exchange, String name) throws IOException {
        try (var file = SiteFiles.class.getResourceAsStream("site/" + name)) {
            if (file == null) {
                DemoSite.respond(exchange, 404, "text/plain", "Not found\n");
                return;
            }
            var type = TYPES.getOrDefault(name.substring(name.indexOf('.') + 1), "text/plain");
            DemoSite.respond(
                    exchange, 200, type + ";charset=UTF-8", new String(file.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private void forward(HttpExchange exchange, String path) throws IOException {
        var response = PlainHttp.send(
                HttpRequest.newBuilder(gateway.resolve(path)).timeout(TIMEOUT),
                HttpResponse.BodyHandlers.ofByteArray());
        for (var name : FORWARDED_HEADERS) {
            response.headers()
                    .firstValue(name)
                    .ifPresent(value -> exchange.getResponseHeaders().set(name, value));
        }
        var body = response.body();
        exchange.sendResponseHeaders(response.statusCode(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }
}
