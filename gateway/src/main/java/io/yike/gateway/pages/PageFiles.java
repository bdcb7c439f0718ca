package io.yike.gateway.pages;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.ResourcePatternResolver;

/// Finds the file that an address means.
///
/// A page names its modules, styles and pictures under `/0/`. Browsers are told the version in place of the 0, so they
/// keep those files for good, and a page never meets modules of another version.
final class PageFiles {

    private static final String PAGES = "pages/";
    private static final String WEBJARS = "classpath*:META-INF/resources/webjars/";

    /// What pages use of others: where it is served, and where it lies in its jar, in folders named for its version.
    private static final Map<String, List<String>> LIBRARIES = Map.of(
            "/lib/lit/ lit-html/*/",
            List.of(
                    "lit-html.js",
                    "directive.js",
                    "directive-helpers.js",
                    "directives/repeat.js",
                    "directives/live.js"),
            "/lib/leaflet/ leaflet/*/dist/",
            List.of("leaflet.js", "leaflet.css"));

    /// `/`, `/store/`, `/0/store/store.js`: no dots but before an ending.
    private static final Pattern ADDRESS =
            Pattern.compile("(?:/(?<version>0|[0-9a-f]{16})(?=/))?(?<path>(?:/[a-z0-9-]+)*(?:/|\\.[a-z]+))");

    private final Map<String, PageFile> packed;
    private final @Nullable Path folder;
    private final String version;

    private PageFiles(Map<String, PageFile> packed, @Nullable Path folder, String version) {
        this.packed = packed;
        this.folder = folder;
        this.version = version;
    }

    /// @param folder read anew at each request, for whoever works on the pages; null: the files packed with us
    static PageFiles of(@Nullable Path folder) throws IOException {
        ResourcePatternResolver jars = new PathMatchingResourcePatternResolver();
        Map<String, byte[]> found = new TreeMap<>();
        for (Map.Entry<String, List<String>> library : LIBRARIES.entrySet()) {
            String[] places = library.getKey().split(" ", 2);
            for (String file : library.getValue()) {
                for (Resource resource : jars.getResources(WEBJARS + places[1] + file)) {
                    found.put(places[0] + file, resource.getContentAsByteArray());
                }
            }
        }
        if (folder == null) {
            for (Resource resource : jars.getResources("classpath:" + PAGES + "**/*.*")) {
                String address = resource.getURL().toString();
                String path = address.substring(address.lastIndexOf("/" + PAGES) + PAGES.length());
                if (PageFile.isServed(path)) {
                    found.put(path, resource.getContentAsByteArray());
                }
            }
        }
        String version = folder == null ? version(found) : "0";
        Map<String, PageFile> packed = new TreeMap<>();
        found.forEach((path, content) -> packed.put(path, file(path, content, version)));
        return new PageFiles(Map.copyOf(packed), folder, version);
    }

    /// @param keeps whether a browser need never ask again
    record Found(PageFile file, boolean keeps) {}

    Optional<Found> find(String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String path = Objects.requireNonNull(parts.group("path"));
        boolean keeps = folder == null && version.equals(parts.group("version"));
        return read(path.endsWith("/") ? path + "index.html" : path).map(file -> new Found(file, keeps));
    }

    private Optional<PageFile> read(String path) {
        PageFile known = packed.get(path);
        if (known != null || folder == null || !PageFile.isServed(path)) {
            return Optional.ofNullable(known);
        }
        Path file = folder.resolve(path.substring(1));
        try {
            return Files.isRegularFile(file)
                    ? Optional.of(file(path, Files.readAllBytes(file), version))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PageFile file(String path, byte[] content, String version) {
        if (!path.endsWith(".html")) {
            return PageFile.of(path, ScriptComments.strip(path, content));
        }
        String page = new String(content, StandardCharsets.UTF_8).replace("\"/0/", "\"/" + version + "/");
        return PageFile.of(path, page.getBytes(StandardCharsets.UTF_8));
    }

    private static String version(Map<String, byte[]> files) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        files.forEach((path, content) -> {
            all.writeBytes(path.getBytes(StandardCharsets.UTF_8));
            all.writeBytes(content);
        });
        return PageFile.fingerprint(all.toByteArray());
    }
}
