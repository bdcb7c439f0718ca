package io.yike.gateway.pages;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// A provider's map images, which the pages show instead of drawing the extract.
///
/// @param tiles URL templates of raster tiles with `{z}`, `{x}` and `{y}`, separated by spaces, the lowest layer
///     first. Empty: maps are drawn from the extract.
/// @param subdomains The characters that replace `{s}` in a tile URL.
/// @param credit The credit that the tile provider requires on every map. Required with tiles.
/// @param datum The datum of the tiles: `wgs84` or `gcj02`.
/// @param maxZoom The highest zoom level that the provider has. Closer views enlarge its tiles.
/// @param publishExtract Whether browsers get the extract's streets. If false, maps show only raster tiles.
@ConfigurationProperties("yike.gateway.map")
public record RasterTiles(
        @DefaultValue("") String tiles,
        @DefaultValue("abc") String subdomains,
        @DefaultValue("") String credit,
        @DefaultValue("wgs84") String datum,
        @DefaultValue("18") int maxZoom,
        @DefaultValue("true") boolean publishExtract) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(?:[sxyzr]|-y)}");
    private static final Pattern ORIGIN = Pattern.compile("(https?://(?:[A-Za-z0-9.-]|\\{s})+(?::\\d{1,5})?)/.*");

    /// The response of `/map/settings.json`.
    public record Description(List<String> tiles, String subdomains, String credit, String datum, int maxZoom) {}

    public RasterTiles {
        // The message leaves out the URL, which may hold a key.
        require(
                templates(tiles).stream().allMatch(RasterTiles::isTemplate),
                "YIKE_MAP_TILES must be http or https URLs with {z}, {x} and {y}, separated by spaces");
        require(tiles.isBlank() || !credit.isBlank(), "YIKE_MAP_TILES needs the provider's credit in YIKE_MAP_CREDIT");
        require(subdomains.matches("[a-z0-9]{1,16}"), "YIKE_MAP_SUBDOMAINS must be letters or digits, such as abc");
        require(datum.matches("wgs84|gcj02"), "YIKE_MAP_DATUM must be wgs84 or gcj02");
        require(maxZoom >= 10 && maxZoom <= 22, "YIKE_MAP_MAX_ZOOM must be from 10 to 22");
    }

    public Description describe() {
        return new Description(templates(tiles), subdomains, credit, datum, maxZoom);
    }

    /// The tile servers for `img-src`, each after a space.
    String imageSources() {
        return templates(tiles).stream()
                .map(ORIGIN::matcher)
                .filter(Matcher::matches)
                .map(origin -> Objects.requireNonNull(origin.group(1)))
                .flatMap(origin -> subdomains.chars().mapToObj(each -> origin.replace("{s}", Character.toString(each))))
                .distinct()
                .map(origin -> " " + origin)
                .collect(Collectors.joining());
    }

    /// A list in `yike.yaml` arrives with commas.
    private static List<String> templates(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split(",?\\s+|,(?=https?://)", -1));
    }

    private static boolean isTemplate(String url) {
        try {
            return URI.create(PLACEHOLDER.matcher(url).replaceAll("a")).getHost() != null
                    && ORIGIN.matcher(url).matches()
                    && url.contains("{z}")
                    && url.contains("{x}")
                    && (url.contains("{y}") || url.contains("{-y}"));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
