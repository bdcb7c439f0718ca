package io.yike.gateway.maps;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.yike.gateway.maps.StreetData.Point;
import io.yike.osm.Box;
import io.yike.osm.Extract;
import io.yike.osm.ExtractMemory;
import io.yike.pagefiles.PageFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/// The city's streets, from a file that may appear late and be replaced at any time. All methods block.
final class Streets {

    private static final Logger log = LoggerFactory.getLogger(Streets.class);

    /// The version of the tile format. It is part of the version in tile URLs, because browsers cache tiles
    /// forever. Increase it when the tiles' content changes.
    private static final int TILE_FORMAT = 2;

    /// An extract with more points is exported as GeoJSON without its least important classes.
    private static final int MAX_EXPORTED_POINTS = 250_000;

    /// The heap size divided by this number is the maximum size of a GeoJSON file.
    private static final int GEOJSON_HEAP_FRACTION = 5;

    private final @Nullable Path location;
    private final long heapBytes;
    private final List<String> languages;
    private final boolean isPublished;
    private @Nullable Loaded loaded;
    private String loadedVersion = "";
    private @Nullable PageFile geoJson;
    private String geoJsonVersion = "";

    /// Creates the street source without reading the file yet.
    /// @param location a file, or a folder with `streets.osm.pbf` or `streets.geojson`
    /// @param languages the city's languages, in which maps show names
    /// @param isPublished whether browsers may get more than the description
    Streets(@Nullable Path location, long heapBytes, List<String> languages, boolean isPublished) {
        this.isPublished = isPublished;
        this.languages = languages;
        this.location = location;
        this.heapBytes = heapBytes;
    }

    /// The data loaded from one street file.
    /// @param version a fingerprint that changes when the file does
    record Loaded(String version, StreetData data, PageFile about, StreetTiles tiles, StreetCorners corners) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record About(
            String source,
            int streets,
            String credit,
            @Nullable String creditUrl,
            Box bounds,
            Point centre,
            String version,
            @Nullable Boolean unpublished) {}

    /// Returns the streets, and reloads them if the file has changed. An unusable file is logged once and leaves
    /// the previous streets in place.
    synchronized Optional<Loaded> get() {
        Optional<Path> file = find();
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            String version = version(file.get());
            if (!version.equals(loadedVersion)) {
                loadedVersion = version;
                loaded = load(file.get(), version);
            }
        } catch (IOException e) {
            log.warn("The streets for the maps were not loaded: {}", e.getMessage());
        }
        return Optional.ofNullable(loaded);
    }

    /// Returns a GeoJSON file unchanged, or the streets of an extract converted to GeoJSON.
    synchronized Optional<PageFile> geoJson() throws IOException {
        Path file = find().orElse(null);
        if (file == null || (!isExtract(file) && isTooLarge(file))) {
            return Optional.empty();
        }
        String version = version(file);
        if (!version.equals(geoJsonVersion)) {
            Optional<byte[]> content = isExtract(file)
                    ? get().map(Loaded::data)
                            .map(data -> GeoJsonStreets.write(data, data.finestWithin(MAX_EXPORTED_POINTS)))
                    : Optional.of(Files.readAllBytes(file));
            geoJson =
                    content.map(bytes -> PageFile.of("streets.geojson", bytes)).orElse(null);
            geoJsonVersion = version;
        }
        return Optional.ofNullable(geoJson);
    }

    private Optional<Path> find() {
        return location == null
                ? Optional.empty()
                : Stream.of(location.resolve("streets.osm.pbf"), location.resolve("streets.geojson"), location)
                        .filter(Files::isRegularFile)
                        .findFirst();
    }

    private Loaded load(Path file, String version) throws IOException {
        if (!isExtract(file) && isTooLarge(file)) {
            throw new IOException(file + " is too large for the memory. Use an .osm.pbf extract of the city.");
        }
        StreetData data = isExtract(file)
                ? ExtractMemory.read(file, () -> StreetData.ofExtract(file, Extract.maxPoints(heapBytes), languages))
                : GeoJsonStreets.read(file);
        About about = new About(
                data.source(),
                data.lines().size(),
                data.credit(),
                data.credit().contains("OpenStreetMap") ? StreetData.OSM_CREDIT_URL : null,
                data.bounds(),
                data.centre(),
                version,
                isPublished ? null : Boolean.TRUE);
        log.info("Loaded {} streets for the maps from {}", about.streets(), file);
        return new Loaded(
                version,
                data,
                PageFile.of("about.json", JsonMapper.shared().writeValueAsBytes(about)),
                new StreetTiles(data),
                new StreetCorners(data.lines()));
    }

    private boolean isTooLarge(Path geoJsonFile) throws IOException {
        return Files.size(geoJsonFile) > heapBytes / GEOJSON_HEAP_FRACTION;
    }

    private static boolean isExtract(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".pbf");
    }

    private String version(Path file) throws IOException {
        String mark =
                TILE_FORMAT + " " + languages + file + " " + Files.getLastModifiedTime(file) + " " + Files.size(file);
        return PageFile.fingerprint(mark.getBytes(StandardCharsets.UTF_8));
    }
}
