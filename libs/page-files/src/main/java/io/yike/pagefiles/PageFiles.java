package io.yike.pagefiles;

import io.yike.facts.CityFacts;
import io.yike.facts.LanguageFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.ResourcePatternResolver;

/// Finds the web app's file for a URL path.
///
/// A page refers to its modules, styles and images under `/0/`. The served page has the version in place of the 0, so
/// browsers can cache those files forever and a page never loads modules of another version. The packaged
/// pages load [Bundles]; those of a development folder load each module as it is.
public final class PageFiles {

    /// The cookie with the language that the reader chose.
    public static final String LANGUAGE_COOKIE = "YIKE_LANG";

    private static final String PAGES = "pages/";
    private static final String WEBJARS = "classpath*:META-INF/resources/webjars/";

    /// Third-party libraries. A key has the URL prefix and the versioned folder in the jar; the value lists the files.
    private static final Map<String, List<String>> LIBRARIES = Map.of(
            "/lib/lit/ lit-html/*/",
            List.of(
                    "lit-html.js",
                    "directive.js",
                    "directive-helpers.js",
                    "directives/repeat.js",
                    "directives/live.js"));

    /// Matches paths such as `/`, `/store/` and `/0/store/store.js`. A dot is allowed only before the extension.
    private static final Pattern ADDRESS =
            Pattern.compile("(?:/(?<version>0|[0-9a-f]{16})(?=/))?(?<path>(?:/[a-z0-9-]+)*(?:/|\\.[a-z]+))");

    /// The files of this release.
    ///
    /// @param folder for development, a folder that is read at each request; null for the packaged files
    /// @param assets the files that do not depend on the version, ready to be served
    /// @param textFolders the folders that have texts; the top folder is the empty string
    /// @param pageFolders the folders that have a page
    public record BuiltIn(
            @Nullable Path folder,
            Map<String, byte[]> contentByPath,
            Map<String, PageFile> assets,
            List<String> textFolders,
            List<String> pageFolders) {}

    private final Map<String, PageFile> packaged;
    private final @Nullable Path folder;
    private final String version;
    private final OwnTexts ownTexts;
    private final Bundles bundles;

    /// Adds the operator's texts to the built-in files. The version depends only on the content, so all instances
    /// agree on it.
    public PageFiles(BuiltIn builtIn, OwnTexts ownTexts) {
        this.ownTexts = ownTexts;
        this.folder = builtIn.folder();
        Map<String, byte[]> generated = new TreeMap<>();
        for (String module : ownTexts.modules(builtIn.textFolders())) {
            ownTexts.module(
                            module,
                            path -> Optional.ofNullable(builtIn.contentByPath().get(path)))
                    .ifPresent(content -> generated.put(module, content));
        }
        generated.put(OwnTexts.INDEX, ownTexts.index(builtIn.textFolders(), builtIn.pageFolders()));
        Map<String, byte[]> contentByPath = new TreeMap<>(builtIn.contentByPath());
        contentByPath.putAll(generated);
        this.version = folder == null ? version(contentByPath) : "0";
        this.bundles = new Bundles(contentByPath);
        Map<String, PageFile> files = new HashMap<>(builtIn.assets());
        for (Map.Entry<String, byte[]> each : contentByPath.entrySet()) {
            if (generated.containsKey(each.getKey()) || !files.containsKey(each.getKey())) {
                files.put(each.getKey(), file(each.getKey(), each.getValue()));
            }
        }
        this.packaged = Map.copyOf(files);
    }

    /// Loads the web apps' files from the class path, or else prepares to serve a development folder.
    public static BuiltIn load(@Nullable Path folder) throws IOException {
        Map<String, byte[]> contentByPath = new TreeMap<>();
        if (folder == null) {
            ResourcePatternResolver jars = new PathMatchingResourcePatternResolver();
            for (Resource resource : jars.getResources("classpath:" + PAGES + "**/*.*")) {
                String address = resource.getURL().toString();
                String path = address.substring(address.lastIndexOf("/" + PAGES) + PAGES.length());
                if (PageFile.isServed(path)) {
                    contentByPath.put(path, resource.getContentAsByteArray());
                }
            }
        }
        return withLibraries(folder, contentByPath);
    }

    /// Loads a folder as if it were packaged, so that its pages load bundles.
    public static BuiltIn pack(Path folder) {
        try {
            Map<String, byte[]> contentByPath = new TreeMap<>();
            pathsIn(folder).stream()
                    .filter(PageFile::isServed)
                    .forEach(path -> readFile(folder, path).ifPresent(content -> contentByPath.put(path, content)));
            return withLibraries(null, contentByPath);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static BuiltIn withLibraries(@Nullable Path folder, Map<String, byte[]> contentByPath) throws IOException {
        ResourcePatternResolver jars = new PathMatchingResourcePatternResolver();
        for (Map.Entry<String, List<String>> library : LIBRARIES.entrySet()) {
            String[] prefixAndFolder = library.getKey().split(" ", 2);
            for (String file : library.getValue()) {
                for (Resource resource : jars.getResources(WEBJARS + prefixAndFolder[1] + file)) {
                    contentByPath.put(prefixAndFolder[0] + file, resource.getContentAsByteArray());
                }
            }
        }
        Map<String, PageFile> assets = new HashMap<>();
        contentByPath.forEach((path, content) -> {
            if (!path.endsWith(".html")) {
                assets.put(path, asset(path, content));
            }
        });
        Collection<String> paths = folder == null ? contentByPath.keySet() : pathsIn(folder);
        return new BuiltIn(
                folder, contentByPath, assets, foldersWith("/en.js", paths), foldersWith("/index.html", paths));
    }

    private static List<String> pathsIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> "/" + folder.relativize(file)).toList();
        }
    }

    private static List<String> foldersWith(String file, Collection<String> paths) {
        return paths.stream()
                .filter(path -> path.endsWith(file))
                .map(path -> path.substring(0, path.lastIndexOf('/')))
                .sorted()
                .toList();
    }

    /// A file that matches a request.
    ///
    /// @param isImmutable whether browsers may cache the file forever
    public record Found(PageFile file, boolean isImmutable) {}

    /// The language files from which these files were made.
    public LanguageFiles languages() {
        return ownTexts.files();
    }

    /// Returns the URL path at which browsers may cache a file forever.
    public String versioned(String path) {
        return "/" + version + path;
    }

    /// Whether the URL path has this version, so that its content never changes.
    public boolean isOwnVersion(String address) {
        return address.startsWith("/" + version + "/");
    }

    /// Whether the web apps have texts in the language, which is given by its ISO 639-1 code.
    public boolean hasLanguage(String code) {
        return read("/shared/texts/" + code + ".js").isPresent();
    }

    /// Chooses the language of a page's bundle as `i18n.js` does. If the page chooses another, it loads those texts.
    ///
    /// @param chosen the values of [#LANGUAGE_COOKIE]
    /// @param accepted the `Accept-Language` headers
    public String languageFor(CityFacts city, List<String> chosen, List<String> accepted) {
        List<String> offered = languages().addedTo(city);
        String language = Stream.concat(
                        chosen.stream(), accepted.stream().flatMap(tags -> Stream.of(tags.split(",", -1))))
                .map(tag -> tag.strip().split("[-;]", -1)[0])
                .filter(offered::contains)
                .findFirst()
                .orElse(offered.getFirst());
        return hasLanguage(language) ? language : "en";
    }

    public Optional<Found> find(String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String path = Objects.requireNonNull(parts.group("path"));
        boolean isImmutable = folder == null && version.equals(parts.group("version"));
        Optional<PageFile> found = path.startsWith(Bundles.ROOT + "/") && !path.endsWith("/")
                ? readBundled(path.substring(Bundles.ROOT.length()))
                : read(path.endsWith("/") ? path + "index.html" : path);
        return found.map(file -> new Found(file, isImmutable));
    }

    private Optional<PageFile> readBundled(String path) {
        return path.endsWith(".html") ? Optional.empty() : bundles.find(path).or(() -> read(path));
    }

    private Optional<PageFile> read(String path) {
        PageFile packagedFile = packaged.get(path);
        if (packagedFile != null || folder == null || !PageFile.isServed(path)) {
            return Optional.ofNullable(packagedFile);
        }
        Path root = folder;
        return ownTexts.module(path, other -> readFile(root, other))
                .or(() -> readFile(root, path))
                .map(content -> file(path, content));
    }

    private static Optional<byte[]> readFile(Path folder, String path) {
        Path file = folder.resolve(path.substring(1));
        try {
            return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PageFile asset(String path, byte[] content) {
        return PageFile.of(path, ScriptComments.strip(path, content));
    }

    private PageFile file(String path, byte[] content) {
        if (!path.endsWith(".html")) {
            return asset(path, content);
        }
        String page = new String(content, StandardCharsets.UTF_8);
        if (path.endsWith("/index.html")) {
            String pageFolder = path.substring(0, path.lastIndexOf('/') + 1);
            page = folder == null
                    ? Bundles.link(pageFolder, PageHtml.prepare(page, "/0" + Bundles.ROOT))
                    : PageHtml.prepare(page, "/0");
        }
        return PageFile.of(path, page.replace("\"/0/", "\"/" + version + "/").getBytes(StandardCharsets.UTF_8));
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
