package io.yike.demo.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.yike.demo.DemoCity;
import io.yike.demo.city.api.ApiException;
import java.io.IOException;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.UUID;

/// The API of the pages that stand in for devices and people: the vending machine's keypad, the recycling bins, and
/// those who show the courier her codes.
final class DeviceRoutes implements HttpHandler {

    static final String PATH = "/devices/";

    private final DemoCity city;

    DeviceRoutes(DemoCity city) {
        this.city = city;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = String.valueOf(exchange.getRequestURI().getPath()).substring(PATH.length());
            try {
                if (exchange.getRequestMethod().equals("GET")) {
                    DemoSite.respondWithJson(exchange, read(path));
                } else if (DemoSite.isPostFromOwnPage(exchange)) {
                    DemoSite.respondWithJson(exchange, operate(path, exchange));
                } else {
                    DemoSite.respond(exchange, 403, "text/plain", "Only the demo's pages may do this\n");
                }
            } catch (NoSuchElementException | IllegalArgumentException unknown) {
                DemoSite.respond(exchange, 404, "text/plain", "Not found\n");
            } catch (ApiException failure) {
                DemoSite.respond(exchange, 502, "text/plain", String.valueOf(failure.getMessage()));
            }
        }
    }

    private Object read(String path) {
        return switch (path) {
            case "bins" -> city.bins().list();
            case "courier-codes" -> city.courierCodes();
            default -> throw new NoSuchElementException(path);
        };
    }

    private Object operate(String path, HttpExchange exchange) {
        var code = DemoSite.parameter(exchange, "code");
        var bin = DemoSite.parameter(exchange, "bin");
        return switch (path) {
            case "machine/connect" -> {
                city.connectVendingMachine();
                yield Map.of();
            }
            case "machine/enter" ->
                city.enterAtVendingMachine(
                        code, DemoSite.parameter(exchange, "jams").equals("true"));
            case "bins/enter" -> city.bins().enter(UUID.fromString(bin), code);
            case "bins/put-in" ->
                city.bins().putIn(UUID.fromString(bin), Integer.parseInt(DemoSite.parameter(exchange, "grams")));
            default -> throw new NoSuchElementException(path);
        };
    }
}
