package io.yike.gateway.pages;

import io.yike.gateway.brand.Brand;
import io.yike.gateway.brand.Palette;
import io.yike.pagefiles.PageFile;
import io.yike.pagefiles.PageFiles;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The files that differ with one state of the branding: pages, manifests, icons and `brand.css`.
///
/// A page links `brand.css` in its head, so that the first paint has the colour and the logo's place. Like the other
/// assets, that file and the logo have a fingerprint in their URL, and browsers cache them forever.
final class BrandedFiles {

    private static final Pattern OWN_FILE =
            Pattern.compile("(?:/([0-9a-f]{16}))?(/(?:brand\\.css|logo\\.png|app-icon\\.png))");

    private static final Pattern SAMPLE = Pattern.compile("/brand-sample-([0-9a-f]{6})\\.css");

    private static final Pattern PRODUCT_NAME = Pattern.compile("一刻 · Yike|一刻|Yike");

    private static final Pattern CHINESE_TITLE = Pattern.compile("<title>[^<]*一刻[^<]*</title>");

    /// The colour in the built-in icons and manifests.
    static final String PINE_GREEN = "#0b5345";

    /// Draws the logo in place of the built-in mark, whose size stays. White keeps a dark logo visible at night.
    private static final String LOGO_STYLE = "svg.mark{background:#fff url(logo.png) center/contain no-repeat;"
            + "border-radius:20%}svg.mark>use{display:none}\n";

    private final Brand brand;
    private final boolean isChinese;
    private final @Nullable Palette palette;
    private final Map<String, PageFile> own = new HashMap<>();
    private final String fingerprint;

    /// The changed files, by the ETag of their original.
    private final Map<String, PageFile> changed = new ConcurrentHashMap<>();

    /// @param isChinese whether that is the city's first language
    BrandedFiles(Brand brand, boolean isChinese) {
        this.isChinese = isChinese;
        this.brand = brand;
        String colour = brand.details().colour();
        Brand.Logo logo = brand.logo();
        this.palette = colour == null || colour.equals(PINE_GREEN) ? null : new Palette(colour);
        String style = (palette == null ? "" : palette.css()) + (logo == null ? "" : LOGO_STYLE);
        this.fingerprint = PageFile.fingerprint(bytes(style + logo));
        own.put("/brand.css", PageFile.of("brand.css", bytes(style)));
        if (logo != null) {
            own.put("/logo.png", PageFile.of("logo.png", Base64.getDecoder().decode(logo.mark())));
            own.put("/app-icon.png", PageFile.of("icon.png", Base64.getDecoder().decode(logo.appIcon())));
        }
    }

    /// Whether the file at this path exists only through the branding.
    static boolean isOwn(String path) {
        return OWN_FILE.matcher(path).matches() || SAMPLE.matcher(path).matches();
    }

    /// Whether the branding changes the built-in file at this path.
    static boolean changes(String path) {
        return path.endsWith("/")
                || path.endsWith(".html")
                || path.endsWith(".webmanifest")
                || path.equals("/icon.svg")
                || path.equals("/app-icon.svg");
    }

    boolean isFor(Brand other) {
        return brand.equals(other);
    }

    /// A page from before a change asks with an old fingerprint, and gets the current file.
    Optional<PageFiles.Found> findOwn(String path) {
        Matcher sample = SAMPLE.matcher(path);
        if (sample.matches()) {
            String style = new Palette("#" + sample.group(1)).sampleCss();
            return Optional.of(new PageFiles.Found(PageFile.of("sample.css", bytes(style)), false));
        }
        Matcher parts = OWN_FILE.matcher(path);
        return parts.matches()
                ? Optional.ofNullable(own.get(parts.group(2)))
                        .map(file -> new PageFiles.Found(file, fingerprint.equals(parts.group(1))))
                : Optional.empty();
    }

    PageFiles.Found change(String path, PageFile original) {
        return new PageFiles.Found(
                changed.computeIfAbsent(original.etag(), _ -> {
                    String text = new String(original.content(false), StandardCharsets.UTF_8);
                    if (path.endsWith(".svg")) {
                        return PageFile.of(path, bytes(icon(path, text)));
                    }
                    return path.endsWith(".webmanifest")
                            ? PageFile.of(path, bytes(manifest(text)))
                            : PageFile.of("page.html", bytes(page(text)));
                }),
                false);
    }

    private String page(String original) {
        // Tabs show this title until the page's script sets one, and link previews always do.
        String html = isChinese ? original : CHINESE_TITLE.matcher(original).replaceFirst("<title>Yike</title>");
        String name = brand.details().name();
        String named = name == null ? html : rename(html, HtmlUtils.htmlEscape(name, "UTF-8"));
        return palette == null && brand.logo() == null
                ? named
                : named.replace(
                        "</head>", "  <link rel=\"stylesheet\" href=\"/" + fingerprint + "/brand.css\" />\n  </head>");
    }

    private String icon(String path, String svg) {
        Brand.Logo logo = brand.logo();
        if (logo == null) {
            return palette == null ? svg : svg.replace(PINE_GREEN, palette.action());
        }
        return """
                <svg xmlns="http://www.w3.org/2000/svg" width="512" height="512" viewBox="0 0 1 1">\
                <image width="1" height="1" href="data:image/png;base64,%s"/></svg>
                """.formatted(path.equals("/icon.svg") ? logo.mark() : logo.appIcon());
    }

    private String manifest(String json) {
        ObjectNode manifest = (ObjectNode) JsonMapper.shared().readTree(json);
        String name = brand.details().name();
        if (name != null) {
            manifest.put("name", rename(manifest.path("name").asString(), name));
            ObjectNode localized = manifest.withObjectProperty("name_localized");
            localized.deepCopy().forEachEntry((code, text) -> localized.put(code, rename(text.asString(), name)));
        }
        if (palette != null) {
            manifest.put("theme_color", palette.action());
        }
        PageFile appIcon = own.get("/app-icon.png");
        if (appIcon != null) {
            // The width follows a PNG's signature and the start of its first chunk.
            int pixels = ByteBuffer.wrap(appIcon.content(false)).getInt(16);
            manifest.putArray("icons")
                    .addObject()
                    .put("src", "/" + fingerprint + "/app-icon.png")
                    .put("sizes", pixels + "x" + pixels)
                    .put("type", "image/png")
                    .put("purpose", "any maskable");
        }
        return manifest.toString();
    }

    private static String rename(String text, String name) {
        return PRODUCT_NAME.matcher(text).replaceAll(Matcher.quoteReplacement(name));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
