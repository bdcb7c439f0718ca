package io.yike.pages;

import com.sun.net.httpserver.Headers;
import io.yike.facts.LanguageFiles;
import io.yike.pagefiles.OwnTexts;
import io.yike.pagefiles.PageFile;
import io.yike.pagefiles.PageFiles;
import io.yike.pagefiles.PageHtml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The web apps as they ship, in bundles. The gateway prepares them with the same library.
final class ServedPages {

    private static final PageFiles.BuiltIn BUILT_IN = PageFiles.pack(Path.of("www"));

    /// All tests share these, so each bundle is made once.
    static final ServedPages RELEASED = new ServedPages(Map.of());

    private final PageFiles files;

    /// Adds an operator's texts, which also gives the files another version.
    ///
    /// @param uploaded the texts by language and key
    ServedPages(Map<String, Map<String, String>> uploaded) {
        files = new PageFiles(BUILT_IN, new OwnTexts(LanguageFiles.NONE, uploaded, "CN"));
    }

    /// The start of the assets' URL paths, such as `/0123456789abcdef/`.
    String version() {
        return files.versioned("/");
    }

    Optional<PageFile> find(String path, Headers request, FakeCity city) {
        // The gateway draws the QR codes.
        Optional<PageFile> file =
                files.find(path.endsWith("/qr.svg") ? "/icon.svg" : path).map(PageFiles.Found::file);
        return path.endsWith("/") || path.endsWith("/index.html")
                ? file.map(page -> PageHtml.complete(page, language(request, city), city.json(), ""))
                : file;
    }

    private String language(Headers request, FakeCity city) {
        String cookie = PageFiles.LANGUAGE_COOKIE + "=";
        List<String> chosen = request.getOrDefault("Cookie", List.of()).stream()
                .flatMap(cookies -> Stream.of(cookies.split("; ", -1)))
                .filter(each -> each.startsWith(cookie))
                .map(each -> each.substring(cookie.length()))
                .toList();
        return files.languageFor(city.facts(), chosen, request.getOrDefault("Accept-Language", List.of()));
    }
}
