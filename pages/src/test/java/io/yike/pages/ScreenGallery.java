package io.yike.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// Saves each checked screen as an HTML file in `target/gallery`, and lists them all in one page at phone and laptop
/// width. Screens with the same layout are saved once, also across test JVMs.
final class ScreenGallery {

    static final boolean IS_ON = Boolean.getBoolean("yike.gallery");

    /// The start of the console message with which `screen-watch.js` sends a screen.
    static final String MESSAGE = "Screen copy: ";

    private static final Path FOLDER = Path.of("target", "gallery");
    private static final Pattern SYMBOL_USE = Pattern.compile("href=\"[^\"#]*/shared/(\\w+)\\.svg#([\\w-]+)\"");

    private record Screen(String layout, String place, List<String> faults, String html) {}

    private record Entry(String name, String test, long savedAtMillis, String place, List<String> faults) {}

    private ScreenGallery() {}

    /// Returns the name of the running test, such as `ShopPageTest.showsTheCart`.
    static String currentTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> frame.getClassName().matches("io\\.yike\\..*(Test|IT)"))
                        .reduce((_, outer) -> outer))
                .map(frame -> frame.getClassName().replaceFirst(".*\\.", "") + "." + frame.getMethodName())
                .orElse("");
    }

    static void save(String test, String message) {
        Screen screen = JsonMapper.shared().readValue(message.substring(MESSAGE.length()), Screen.class);
        String name = UUID.nameUUIDFromBytes(screen.layout().getBytes(UTF_8)).toString();
        Path file = FOLDER.resolve(name + ".html");
        if (Files.exists(file)) {
            return;
        }
        try {
            Files.createDirectories(FOLDER);
            Files.writeString(file, withSymbols(screen.html()));
            JsonMapper.shared()
                    .writeValue(
                            FOLDER.resolve(name + ".json"),
                            new Entry(name, test, System.currentTimeMillis(), screen.place(), screen.faults()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A page that is opened as a file may not use the icons of another file, so it gets copies.
    private static String withSymbols(String html) throws IOException {
        StringBuilder symbols = new StringBuilder();
        Matcher use = SYMBOL_USE.matcher(html);
        while (use.find()) {
            String start = "<symbol id=\"%s-%s\"".formatted(use.group(1), use.group(2));
            if (symbols.indexOf(start) < 0) {
                String sprite = Files.readString(ScreenCheck.PAGES.resolve("shared/" + use.group(1) + ".svg"));
                Matcher symbol = Pattern.compile("(?s)<symbol id=\"" + use.group(2) + "\"(.*?</symbol>)")
                        .matcher(sprite);
                symbols.append(start).append(symbol.find() ? symbol.group(1) : "></symbol>");
            }
        }
        return """
                <!doctype html><meta charset="utf-8">
                <style>
                  @font-face { font-family: Roboto; src: url(Regular.woff2) }
                  @font-face { font-family: Roboto; src: url(Bold.woff2); font-weight: 700 }
                </style>
                %s<svg display="none">%s</svg>
                <script>document.querySelector('dialog')?.showModal()</script>""".formatted(use.replaceAll("href=\"#$1-$2\""), symbols);
    }

    /// Lists the screens of all test JVMs so far, those with faults first.
    static void writeIndex() {
        try {
            Files.createDirectories(FOLDER);
            for (String style : List.of("Regular", "Bold")) {
                Files.write(FOLDER.resolve(style + ".woff2"), ScreenCheck.font(style));
            }
            List<Entry> entries = new ArrayList<>();
            try (Stream<Path> files = Files.list(FOLDER)) {
                files.filter(file -> file.toString().endsWith(".json"))
                        .forEach(file -> entries.add(JsonMapper.shared().readValue(file, Entry.class)));
            }
            entries.sort(Comparator.comparing((Entry entry) -> entry.faults().isEmpty())
                    .thenComparing(Entry::test)
                    .thenComparingLong(Entry::savedAtMillis));
            String figures = entries.stream().map(ScreenGallery::figure).collect(Collectors.joining());
            Files.writeString(FOLDER.resolve("index.html"), index(entries.size(), figures));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String index(int count, String figures) {
        return """
                <!doctype html><meta charset="utf-8"><title>%1$d screens</title>
                <style>
                  body { display: flex; flex-wrap: wrap; gap: 24px; font: 13px sans-serif }
                  h1 { width: 100%%; margin: 0 }
                  figure { width: 750px; margin: 0; overflow-wrap: anywhere; content-visibility: auto }
                  a { display: flex; gap: 12px }
                  iframe { flex: none; height: 800px; zoom: 0.4; border: 2px solid #888; pointer-events: none }
                  b { display: block; color: #c00 }
                </style>
                <h1>%1$d screens</h1>
                %2$s""".formatted(count, figures);
    }

    private static String figure(Entry entry) {
        String faults = entry.faults().stream()
                .map(fault -> "<b>" + escape(fault) + "</b>")
                .collect(Collectors.joining());
        return """
                <figure>
                  <a href="%1$s.html">
                    <iframe src="%1$s.html" width="390" loading="lazy"></iframe>
                    <iframe src="%1$s.html" width="1440" loading="lazy"></iframe>
                  </a>
                  <figcaption>%2$s %3$s%4$s</figcaption>
                </figure>
                """.formatted(entry.name(), escape(entry.test()), escape(entry.place()), faults);
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
