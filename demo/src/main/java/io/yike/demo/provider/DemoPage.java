package io.yike.demo.provider;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The frame of the simulators' pages, in the visitor's language. It marks each page as a demo.
record DemoPage(Request request, boolean isChinese) {

    /// The URL of the demo's front page; empty if it has none.
    private static final String FRONT_PAGE = Objects.requireNonNullElse(System.getenv("YIKE_PAGES_DEMO_URL"), "");

    private static final Pattern LANGUAGE_COOKIE = Pattern.compile("YIKE_LANG=(\\w+)");

    /// The web apps' colours and shapes. The simulators also run without the gateway, which serves look.css.
    private static final String STYLE = """
            :root{color-scheme:light dark;--ink:#14211d;--soft:#4a5a54;--edge:#6b7974;--line:#d6ddd9;--ground:#f0f3f0;
            --paper:#fff;--go:#0b5345;--link:#0b5345;--wash:#dfeee9}
            @media(prefers-color-scheme:dark){:root{--ink:#eef4f1;--soft:#a9b8b2;--line:#2d3935;--ground:#0e1412;
            --paper:#18211e;--go:#1a7a65;--link:#86dcc4;--wash:#17372f}}
            *{box-sizing:border-box}body{font:1rem/1.45 system-ui,sans-serif;margin:0;color:var(--ink);background:var(--ground)}
            header{padding:.5rem max(1rem,50% - 16rem);background:var(--paper);border-bottom:1px solid var(--line)}
            header p{display:flex;align-items:center;gap:.75rem;margin:0}header b{flex:1;font-size:1.1875rem}
            nav{display:flex;flex-wrap:wrap;gap:0 1.25rem}a{color:var(--link);font-weight:700;text-decoration:none}
            header a{padding:.6rem 0}main{display:grid;gap:1rem;max-width:34rem;margin:auto;padding:1rem;overflow-wrap:anywhere}
            h1,p,ul{margin:0}h1{font-size:1.5rem}small{display:block;color:var(--soft);font-size:.875rem}
            .note{padding:.75rem 1rem;background:var(--wash);border-radius:.5rem}
            ul,.card{padding:0 1rem;background:var(--paper);border:1px solid var(--line);border-radius:1rem;list-style:none}
            .card,form{display:grid;gap:.75rem}.card{padding:1rem}li{padding:.75rem 0}li+li{border-top:1px solid var(--line)}
            pre{margin:0;font:.875rem/1.4 monospace;white-space:pre-wrap}pre b{font-size:1.75rem}
            .amount{font-size:2.75rem;font-weight:700}.code{font-size:2rem;letter-spacing:.1em}
            button,.button{padding:.8rem;color:var(--ink);background:var(--paper);border:1.5px solid var(--edge);
            border-radius:.5rem;font:inherit;font-weight:700;text-align:center;cursor:pointer}
            .go{color:#fff;background:var(--go);border-color:var(--go);border-top-right-radius:1.75rem;font-size:1.1875rem}""";

    private static final String MARK = """
            <svg width="28" height="28" viewBox="0 0 24 24" aria-hidden="true"><path fill="#d03c0b" d="M13 1a10 10 0 0 1 10 10H13z"/>\
            <path fill="var(--link)" d="M11 1A10 10 0 0 0 1 11h10zM1 13a10 10 0 0 0 10 10V13zM13 13v10a10 10 0 0 0 10-10z"/></svg>""";

    /// Takes the language of `?lang=`, or else the one chosen earlier, or else the browser's.
    static DemoPage of(Request request) {
        String language = request.parameter("lang");
        if (language.isEmpty()) {
            Matcher cookie = LANGUAGE_COOKIE.matcher(request.header("Cookie"));
            language = cookie.find() ? String.valueOf(cookie.group(1)) : request.header("Accept-Language");
        }
        return new DemoPage(request, language.startsWith("zh"));
    }

    String text(String english, String chinese) {
        return isChinese ? chinese : english;
    }

    /// Picks one half of a stored text such as `Opened · 已开锁`.
    String half(String both) {
        String[] halves = both.split(" · ", 2);
        return halves[isChinese ? halves.length - 1 : 0];
    }

    /// A link to the demo's front page; empty if there is none.
    String frontPageLink(String classes) {
        return FRONT_PAGE.isEmpty()
                ? ""
                : "<a class=\"%s\" href=\"%s\">%s</a>"
                        .formatted(classes, escape(FRONT_PAGE), text("Back to the demo", "返回演示首页"));
    }

    /// @param content the page's main content, as HTML
    Response render(int status, String title, String content) {
        var query = Request.decode(request.query());
        query.put("lang", text("zh", "en"));
        var response = Response.text(status, "text/html", """
                        <!doctype html><html lang="%s"><meta charset="utf-8">
                        <meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
                        <title>%s</title><style>%s</style>
                        <header><p>%s<b>%s</b><a href="?%s" lang="%s">%s</a></p>
                        <nav>%s<a href="/cashier">%s</a><a href="/inbox">%s</a><a href="/printer">%s</a></nav></header>
                        <main><h1>%s</h1>%s<p class="note">%s</p></main></html>
                        """.formatted(
                                text("en", "zh"),
                                escape(title),
                                STYLE,
                                MARK,
                                text("Yike demo", "一刻演示"),
                                escape(Request.encode(query)),
                                text("zh", "en"),
                                text("中文", "English"),
                                frontPageLink(""),
                                text("Cashier", "收银台"),
                                text("Inbox", "收件箱"),
                                text("Printer", "打印机"),
                                escape(title),
                                content,
                                text("DEMO: no real money moves, and no message is sent.", "演示：不涉及真实资金，也不会发出任何消息。")))
                .with("Cache-Control", "no-store");
        return request.parameter("lang").isEmpty()
                ? response
                : response.with("Set-Cookie", "YIKE_LANG=" + text("en", "zh") + "; Path=/; SameSite=Lax");
    }

    static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    /// Replaces the host of a local return URL with that of the referrer. Each person of the demo is logged in
    /// under a separate host name, such as `resident.localhost`, but the platform has only one public URL.
    static String onHostOf(String referrer, String url) {
        String local = "^http://(([\\w-]+\\.)*localhost|127\\.0\\.0\\.1):";
        Matcher from = Pattern.compile(local).matcher(referrer);
        return from.find() ? url.replaceFirst(local, String.valueOf(from.group())) : url;
    }
}
