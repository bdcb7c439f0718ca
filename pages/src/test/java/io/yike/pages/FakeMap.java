package io.yike.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.json.JsonMapper;

/// The gateway's `/map/`, for one page. Every tile has the same streets.
final class FakeMap {

    /// The tiles that the page has requested, as `zoom/x/y`.
    final List<String> tiles = new CopyOnWriteArrayList<>();

    /// The response of `/map/settings.json`.
    Map<String, Object> settings = Map.of("tiles", List.of());

    /// The JSON members that every tile has besides its streets.
    Map<String, Object> layers = Map.of();

    private final List<Map<String, Object>> streets = new ArrayList<>();

    /// Without a street, the gateway has no map.
    ///
    /// @param line in millionths of a degree: a latitude and a longitude, then the steps from point to point
    void street(String kind, String name, Integer... line) {
        streets.add(Map.of("kind", kind, "name", name, "line", List.of(line)));
    }

    /// The page also records the texts that it draws on canvas in `globalThis.written`.
    void serve(Page page) {
        page.addInitScript("""
                globalThis.written = [];
                const { fillText } = CanvasRenderingContext2D.prototype;
                CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
                  written.push(text);
                  fillText.call(this, text, ...rest);
                };""");
        page.route("**/map/settings.json", route -> send(route, settings));
        page.route(
                "**/raster/**",
                route -> send(route, "image/svg+xml", "<svg xmlns='http://www.w3.org/2000/svg'/>".getBytes(UTF_8)));
        page.route("**/map/about.json", route -> {
            if (streets.isEmpty()) {
                route.fulfill(new Route.FulfillOptions().setStatus(404));
                return;
            }
            send(
                    route,
                    Map.of(
                            "credit", "© OpenStreetMap contributors",
                            "creditUrl", "https://www.openstreetmap.org/copyright",
                            "version", "1",
                            "centre", Map.of("lat", 41.15, "lng", -8.61),
                            "bounds", Map.of("south", 41.1, "west", -8.7, "north", 41.2, "east", -8.5)));
        });
        page.route("**/map/tiles/**", route -> {
            tiles.add(URI.create(route.request().url()).getPath().replaceAll("^/map/tiles/|\\.json$", ""));
            var tile = new HashMap<>(layers);
            tile.putAll(Map.of("scale", 1_000_000, "streets", streets));
            send(route, tile);
        });
    }

    private static void send(Route route, Object json) {
        send(route, "application/json", JsonMapper.shared().writeValueAsBytes(json));
    }

    private static void send(Route route, String type, byte[] body) {
        route.fulfill(new Route.FulfillOptions().setContentType(type).setBodyBytes(body));
    }
}
