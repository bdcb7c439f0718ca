package io.yike.pagefiles;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Joins the files of a page's first screen into one script and one stylesheet, because each file costs a round trip.
///
/// Below `/bundled`, a page's folder has `bundle.css` and a script for each language, such as `bundle-zh.js`. Every
/// other module is there as a [WrappedModule], for lazy imports. A file is made at its first request.
public final class Bundles {

    static final String ROOT = "/bundled";

    /// Stands for the reader's language in a page, until [PageHtml] knows it.
    static final String LANGUAGE = "{language}";

    private static final String LOADER = "/shared/module-loader.js";
    private static final Pattern BUNDLE = Pattern.compile("(?<folder>.*/)bundle(?:-(?<language>[a-z]{2})\\.js|\\.css)");
    private static final Pattern ENTRY = Pattern.compile("<script type=\"module\" src=\"/0([^\"]+)\"></script>");
    private static final Pattern STYLESHEET = Pattern.compile("<link rel=\"stylesheet\" href=\"/0([^\"]+)\" />\\s*");
    private static final Pattern PRELOAD = Pattern.compile("<link rel=\"modulepreload\"[^>]*>\\s*");

    /// Names the lazily imported modules that the first screen needs.
    private static final Pattern LAZY = Pattern.compile("<meta\\s+name=\"bundle\"\\s+content=\"([^\"]*)\"\\s*/>\\s*");

    private final Map<String, byte[]> contentByPath;
    private final Map<String, PageFile> made = new ConcurrentHashMap<>();

    /// @param contentByPath the sources, with their comments and indentation
    Bundles(Map<String, byte[]> contentByPath) {
        this.contentByPath = contentByPath;
    }

    public static boolean isBundle(String path) {
        return path.contains(ROOT + "/") && BUNDLE.matcher(path).matches();
    }

    /// Makes a page load its bundles. `data-src` leads `offline-cache.js` to the page's lazily imported modules.
    static String link(String folder, String html) {
        String start = "/0" + ROOT + folder;
        String script = "<script src=\"" + start + "bundle-" + LANGUAGE + ".js\" data-src=\"/0" + ROOT
                + "$1\" defer fetchpriority=\"high\"></script>";
        String linked =
                STYLESHEET.matcher(html).replaceFirst("<link href=\"" + start + "bundle.css\" rel=\"stylesheet\" />");
        for (Pattern bundled : List.of(STYLESHEET, PRELOAD, LAZY)) {
            linked = bundled.matcher(linked).replaceAll("");
        }
        return ENTRY.matcher(linked).replaceFirst(script);
    }

    /// Returns the bundle or module at a path below [#ROOT]. Other files are the same as outside of it.
    Optional<PageFile> find(String path) {
        Matcher bundle = BUNDLE.matcher(path);
        if (!bundle.matches()) {
            return path.endsWith(".js") && contentByPath.containsKey(path)
                    ? Optional.of(made.computeIfAbsent(
                            path, _ -> file(path, module(path).script())))
                    : Optional.empty();
        }
        String page = bundle.group("folder") + "index.html";
        String language = bundle.group("language");
        if (!contentByPath.containsKey(page)
                || (language != null && !contentByPath.containsKey("/shared/texts/" + language + ".js"))) {
            return Optional.empty();
        }
        PageFile known = made.get(path);
        if (known != null) {
            return Optional.of(known);
        }
        // Not computeIfAbsent, whose lock would hold up the event loop's requests for single modules.
        PageFile file = file(path, language == null ? styles(page) : script(page, language));
        made.put(path, file);
        return Optional.of(file);
    }

    private static PageFile file(String path, String content) {
        return PageFile.of(path, content.getBytes(StandardCharsets.UTF_8));
    }

    private String script(String page, String language) {
        Map<String, WrappedModule> modules = modules(page);
        for (WrappedModule module : List.copyOf(modules.values())) {
            module.texts().forEach(english -> texts(english, language).forEach(path -> add(path, modules)));
        }
        String stylesheets = stylesheets(page, modules).stream()
                .map(path -> "'" + path + "'")
                .collect(Collectors.joining(","));
        return stripped(LOADER)
                + modules.values().stream().map(WrappedModule::script).collect(Collectors.joining())
                + "yikeModules.start('" + entry(page) + "',[" + stylesheets + "]);\n";
    }

    /// The files that `loadTexts` imports: the translation, and English if the translation may have gaps.
    private List<String> texts(String english, String language) {
        String translation = english.replaceFirst("en\\.js$", language + ".js");
        if (!contentByPath.containsKey(translation)) {
            return List.of(english);
        }
        return language.equals("zh") || source(translation).contains("export const isComplete")
                ? List.of(translation)
                : List.of(translation, english);
    }

    private String styles(String page) {
        return stylesheets(page, modules(page)).stream().map(this::stripped).collect(Collectors.joining());
    }

    /// The page's own stylesheets come first, as when modules add theirs.
    private Set<String> stylesheets(String page, Map<String, WrappedModule> modules) {
        Set<String> paths = new LinkedHashSet<>(firstGroups(STYLESHEET, page));
        paths.add(PageHtml.FRAME_STYLESHEET);
        modules.values().forEach(module -> paths.addAll(module.stylesheets()));
        return paths;
    }

    /// The page's modules by path, each after its dependencies.
    private Map<String, WrappedModule> modules(String page) {
        List<String> roots = new ArrayList<>(List.of(entry(page)));
        firstGroups(LAZY, page).stream()
                .flatMap(list -> Stream.of(list.strip().split("\\s+", -1)))
                .forEach(roots::add);
        Map<String, WrappedModule> modules = new LinkedHashMap<>();
        roots.forEach(path -> add(path, modules));
        return modules;
    }

    /// The pages' `ImportCyclesTest` ensures that this ends.
    private void add(String path, Map<String, WrappedModule> modules) {
        if (!modules.containsKey(path)) {
            WrappedModule module = module(path);
            module.dependencies().forEach(dependency -> add(dependency, modules));
            modules.put(path, module);
        }
    }

    private String entry(String page) {
        return firstGroups(ENTRY, page).getFirst();
    }

    private List<String> firstGroups(Pattern pattern, String page) {
        return pattern.matcher(source(page))
                .results()
                .map(match -> Objects.requireNonNull(match.group(1)))
                .toList();
    }

    private WrappedModule module(String path) {
        return new WrappedModule(path, this::source);
    }

    private String stripped(String path) {
        return new String(ScriptComments.strip(path, content(path)), StandardCharsets.UTF_8);
    }

    private String source(String path) {
        return new String(content(path), StandardCharsets.UTF_8);
    }

    private byte[] content(String path) {
        return Objects.requireNonNull(contentByPath.get(path), () -> "The web apps have no file " + path);
    }
}
