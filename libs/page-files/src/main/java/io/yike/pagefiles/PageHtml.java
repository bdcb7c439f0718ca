package io.yike.pagefiles;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Writes into each app's HTML what the app would otherwise wait for: a frame to show, the city's settings, the
/// reader's language, and the script that sends the first requests.
public final class PageHtml {

    static final String FRAME_STYLESHEET = "/shared/page-frame.css";

    private static final String FRAME_STYLES = "<link rel=\"stylesheet\" href=\"/0" + FRAME_STYLESHEET + "\" />";
    private static final String SHOWS_GOODS = "data-frame=\"goods\"";

    private static final Pattern EARLY_REQUESTS = Pattern.compile("<meta\\s+name=\"early-requests\"[^>]*>");
    private static final String CHARSET = "<meta charset=\"utf-8\" />";

    private PageHtml() {}

    /// Adds the parts that are the same for all requests.
    ///
    /// @param root the URL path below which the page's modules are
    static String prepare(String html, String root) {
        String framed = html.replace("</head>", FRAME_STYLES + "</head>")
                .replace("</body>", frame(root, html.contains(SHOWS_GOODS)) + "</body>");
        return EARLY_REQUESTS
                .matcher(framed)
                .replaceFirst("$0<script src=\"/0/shared/early-requests.js\" async fetchpriority=\"high\"></script>");
    }

    /// `showPage` removes the frame. Its hidden picture starts the download of the goods' illustrations.
    private static String frame(String root, boolean showsGoods) {
        String illustration = showsGoods
                ? "<svg class=\"sr\" aria-hidden=\"true\"><use href=\"" + root + "/shared/goods.svg#bag\"></use></svg>"
                : "";
        return """
                <div class="page-frame" aria-busy="true"><div><svg class="icon mark" aria-hidden="true">\
                <use href="%s/shared/icons.svg#mark"></use></svg></div>\
                <div><p class="ghost"></p><p class="ghost"></p></div>%s</div>
                """.formatted(root, illustration);
    }

    /// Adds the parts that depend on the request. The city's settings are a JSON block, which the
    /// Content-Security-Policy allows because it is not run.
    ///
    /// @param language that of the page's bundle
    /// @param scripts elements that come before the page's own
    public static PageFile complete(PageFile page, String language, String cityJson, String scripts) {
        String block =
                "<script type=\"application/json\" id=\"city-json\">" + cityJson.replace("<", "\\u003c") + "</script>";
        String html = new String(page.content(false), StandardCharsets.UTF_8)
                .replace("bundle-" + Bundles.LANGUAGE, "bundle-" + language)
                .replace(CHARSET, CHARSET + block + scripts);
        return PageFile.of("page.html", html.getBytes(StandardCharsets.UTF_8));
    }
}
