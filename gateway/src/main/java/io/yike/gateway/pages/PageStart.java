package io.yike.gateway.pages;

import io.yike.facts.CityFacts;
import io.yike.pagefiles.PageFiles;
import io.yike.pagefiles.PageHtml;
import java.util.List;
import org.springframework.http.HttpCookie;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.server.ServerRequest;
import reactor.core.publisher.Mono;

/// Completes an app's HTML for a request, with the city's settings and the reader's language.
@Component
final class PageStart {

    private final CityJson cityJson;
    private final CityFacts city;
    private final MiniProgram miniProgram;

    PageStart(CityJson cityJson, CityFacts city, MiniProgram miniProgram) {
        this.cityJson = cityJson;
        this.city = city;
        this.miniProgram = miniProgram;
    }

    Mono<PageFiles.Found> addTo(PageFiles.Found page, PageFiles files, ServerRequest request) {
        String language = files.languageFor(
                city,
                request.cookies().getOrDefault(PageFiles.LANGUAGE_COOKIE, List.of()).stream()
                        .map(HttpCookie::getValue)
                        .toList(),
                request.headers().header(HttpHeaders.ACCEPT_LANGUAGE));
        return cityJson.current()
                .map(json -> PageHtml.complete(page.file(), language, json, miniProgramScript(files, request)))
                .map(file -> new PageFiles.Found(file, false));
    }

    /// Deferred scripts run in their order, so this one runs before the page's own.
    private String miniProgramScript(PageFiles files, ServerRequest request) {
        return miniProgram.needsScript(request)
                ? "<script src=\"" + files.versioned("/wechat/mini-program.js") + "\" defer></script>"
                : "";
    }
}
