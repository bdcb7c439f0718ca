package io.yike.gateway.pages;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.yike.gateway.GatewayProperties;
import io.yike.gateway.request.ServiceConnections;
import io.yike.gateway.routing.RateLimit;
import io.yike.pagefiles.PageFile;
import io.yike.pagefiles.PageFiles;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.util.HtmlUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Writes the name and address of a store or festival into its page, because link previews run no scripts.
@Component
final class LinkPreviews {

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern TITLE = Pattern.compile("<title>[^<]*</title>");
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    record Preview(String name, @Nullable String address) {}

    private final Cache<String, Preview> byApiPath = Caffeine.newBuilder()
            .maximumSize(1_000)
            .expireAfterWrite(Duration.ofMinutes(1))
            .build();
    private final GatewayProperties properties;
    private final RateLimit rateLimit;
    private final WebClient http;

    LinkPreviews(GatewayProperties properties, RateLimit rateLimit, WebClient.Builder builder) {
        this.properties = properties;
        this.rateLimit = rateLimit;
        this.http = builder.clientConnector(ServiceConnections.connector(LONGEST_WAIT))
                .build();
    }

    /// Returns the file unchanged if it is no shared page, or if the name cannot be read in time. Never fails.
    Mono<PageFiles.Found> addTo(PageFiles.Found found, ServerRequest request) {
        for (SharedPage page : SharedPage.values()) {
            String id = request.path().equals(page.path)
                    ? request.queryParam(page.idParameter).orElse("")
                    : "";
            if (ID.matcher(id).matches()) {
                return read(page.service, page.apiPrefix + id, request)
                        .map(preview -> new PageFiles.Found(titled(found.file(), preview), false))
                        .onErrorComplete()
                        .defaultIfEmpty(found);
            }
        }
        return Mono.just(found);
    }

    /// A call to the service counts towards the visitor's rate limit, as the same call through the API would.
    private Mono<Preview> read(String service, String apiPath, ServerRequest request) {
        Preview cached = byApiPath.getIfPresent(apiPath);
        if (cached != null) {
            return Mono.just(cached);
        }
        return rateLimit
                .admitAnonymous(request.exchange())
                .thenMany(Flux.fromIterable(properties.services().getOrDefault(service, List.of())))
                .concatMapDelayError(instance ->
                        http.get().uri(instance.resolve(apiPath)).retrieve().bodyToMono(Preview.class))
                .next()
                .doOnNext(preview -> byApiPath.put(apiPath, preview))
                .timeout(LONGEST_WAIT);
    }

    private static PageFile titled(PageFile page, Preview preview) {
        String tags = """
                <title>%1$s</title>
                <meta property="og:title" content="%1$s" />
                <meta property="og:description" name="description" content="%2$s" />""".formatted(
                        HtmlUtils.htmlEscape(preview.name(), "UTF-8"),
                        HtmlUtils.htmlEscape(Objects.requireNonNullElse(preview.address(), ""), "UTF-8"));
        String html = TITLE.matcher(new String(page.content(false), StandardCharsets.UTF_8))
                .replaceFirst(Matcher.quoteReplacement(tags));
        return PageFile.of("page.html", html.getBytes(StandardCharsets.UTF_8));
    }
}
