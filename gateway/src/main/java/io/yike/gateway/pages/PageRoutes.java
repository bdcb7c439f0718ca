package io.yike.gateway.pages;

import io.yike.facts.CityFacts;
import io.yike.gateway.brand.Brand;
import io.yike.gateway.brand.SavedBrand;
import io.yike.pagefiles.Bundles;
import io.yike.pagefiles.OwnTexts;
import io.yike.pagefiles.PageFile;
import io.yike.pagefiles.PageFiles;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.web.reactive.function.server.HandlerFunction;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/// Serves the web apps, such as `/` and `/store/`, and their assets.
@Configuration(proxyBeanMethods = false)
public class PageRoutes {

    private static final Duration IMMUTABLE_MAX_AGE = Duration.ofDays(365);

    private static final String PAYING_PAGE = "/resident/pay/";

    /// The page that WeChat Pay frames after a payment to a sub-merchant. It shows no data and changes nothing.
    private static final String RECEIPT_PAGE = "/wechat/receipt.html";

    /// Browsers ignore `X-Frame-Options` if the policy has `frame-ancestors`.
    private static final String RECEIPT_POLICY = "default-src 'self'; object-src 'none'; base-uri 'none'; "
            + "form-action 'none'; frame-ancestors https://payapp.weixin.qq.com https://payapp.wechatpay.cn";

    /// The Content-Security-Policy addition for WeChat's built-in browser, which calls the WeChat app through
    /// hidden frames with these URL schemes. No current text from Tencent confirms that a page needs nothing else.
    private static final String WECHAT_BRIDGE = "; frame-src weixin: weixinping: weixinpreinject:";

    /// The Content-Security-Policy: only photos and map tiles may come from other origins, and inline scripts and
    /// styles are forbidden.
    private final String policy;

    private final FirstPage firstPage;
    private final LinkPreviews previews;
    private final PageStart start;
    private final SavedBrand brand;
    private final MiniProgram miniProgram;
    private final boolean isChinese;
    private volatile BrandedFiles branded;

    /// @param photos the public URL of the object store for photos; empty if the gateway serves them
    PageRoutes(
            @Value("${yike.gateway.pages.photos:}") String photos,
            RasterTiles raster,
            FirstPage firstPage,
            LinkPreviews previews,
            PageStart start,
            SavedBrand brand,
            MiniProgram miniProgram,
            CityFacts city) {
        this.isChinese = city.languages().getFirst().equals("zh");
        this.branded = new BrandedFiles(Brand.NONE, isChinese);
        this.brand = brand;
        this.miniProgram = miniProgram;
        this.firstPage = firstPage;
        this.previews = previews;
        this.start = start;
        this.policy = "default-src 'self'; img-src 'self' data: blob:" + sources(photos) + raster.imageSources()
                + "; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors "
                + firstPage.frameAncestors();
    }

    /// Returns the `img-src` entries for the object store and for its buckets' subdomains.
    private static String sources(String photos) {
        if (photos.isBlank()) {
            return "";
        }
        URI server = URI.create(photos);
        return " %1$s://%2$s %1$s://*.%2$s".formatted(server.getScheme(), server.getAuthority());
    }

    @Bean
    RouterFunction<ServerResponse> pageRoute(CurrentPages pages) {
        return request -> {
            if (!isReading(request)) {
                return Mono.empty();
            }
            return BrandedFiles.isOwn(request.path())
                    ? branded()
                            .flatMap(current -> Mono.justOrEmpty(current.findOwn(request.path())))
                            .map(this::handler)
                    : filesFor(request, pages).flatMap(files -> findWithoutBlocking(files, request.path()));
        };
    }

    /// Making a bundle would block the event loop.
    private Mono<HandlerFunction<ServerResponse>> findWithoutBlocking(PageFiles files, String path) {
        return Bundles.isBundle(path)
                ? Mono.defer(() -> Mono.justOrEmpty(find(files, path))).subscribeOn(Schedulers.boundedElastic())
                : Mono.justOrEmpty(find(files, path));
    }

    /// Looks for uploaded texts before it serves a page, or the texts of a version that another instance has served.
    private static Mono<PageFiles> filesFor(ServerRequest request, CurrentPages pages) {
        PageFiles known = pages.lastKnown();
        String path = request.path();
        boolean mayBeOutdated = path.endsWith("/")
                ? known.find(path).isPresent()
                : (OwnTexts.mayChange(path) || Bundles.isBundle(path)) && !known.isOwnVersion(path);
        return mayBeOutdated && request.method().equals(HttpMethod.GET) ? pages.current() : Mono.just(known);
    }

    private Mono<BrandedFiles> branded() {
        return brand.current().map(current -> {
            BrandedFiles files = branded;
            if (!files.isFor(current)) {
                files = new BrandedFiles(current, isChinese);
                branded = files;
            }
            return files;
        });
    }

    /// Redirects `/store` to `/store/`, against which a page's relative URLs are resolved.
    private Optional<HandlerFunction<ServerResponse>> find(PageFiles files, String path) {
        return files.find(path)
                .map(found -> path.endsWith("/") ? pageHandler(files, found) : fileHandler(files, found))
                .or(() -> files.find(path + "/")
                        .map(_ -> _ -> ServerResponse.permanentRedirect(URI.create(path + "/"))
                                .build()));
    }

    private HandlerFunction<ServerResponse> pageHandler(PageFiles files, PageFiles.Found found) {
        return request -> firstPage
                .redirect(request)
                .orElseGet(() -> fileHandler(files, found).handle(request));
    }

    /// Applies the branding. The apps test their connection with `HEAD`, which must not wait for identity-service.
    private HandlerFunction<ServerResponse> fileHandler(PageFiles pages, PageFiles.Found found) {
        return request -> {
            if (!BrandedFiles.changes(request.path())) {
                return handler(found).handle(request);
            }
            boolean isHead = request.method().equals(HttpMethod.HEAD);
            boolean isApp = request.path().endsWith("/") || request.path().endsWith("/index.html");
            return (isHead ? Mono.just(branded) : branded())
                    .map(files -> files.change(request.path(), found.file()))
                    .flatMap(page -> isApp && !isHead ? start.addTo(page, pages, request) : Mono.just(page))
                    .flatMap(page -> previews.addTo(page, request))
                    .flatMap(changed -> handler(changed).handle(request));
        };
    }

    public static boolean isReading(ServerRequest request) {
        return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    }

    public HandlerFunction<ServerResponse> handler(PageFiles.Found found) {
        return request -> {
            setPolicies(request);
            return request.checkNotModified(found.file().etag())
                    .switchIfEmpty(Mono.defer(() -> respond(request, found)));
        };
    }

    /// A 304 needs the policies too, because its headers replace those that the browser has cached.
    private void setPolicies(ServerRequest request) {
        HttpHeaders headers = request.exchange().getResponse().getHeaders();
        if (request.path().equals(PAYING_PAGE)) {
            // Send the origin as referrer: WeChat Pay's mobile web checkout refuses payers who do not come
            // from the merchant's registered domain.
            headers.set("Referrer-Policy", "strict-origin");
            headers.set("Content-Security-Policy", policy + WECHAT_BRIDGE);
        } else if (request.path().equals(RECEIPT_PAGE)) {
            headers.set("Content-Security-Policy", RECEIPT_POLICY);
        } else {
            headers.set("Content-Security-Policy", miniProgram.needsScript(request) ? policy + WECHAT_BRIDGE : policy);
        }
    }

    private Mono<ServerResponse> respond(ServerRequest request, PageFiles.Found found) {
        PageFile file = found.file();
        boolean isGzipped = request.headers().header(HttpHeaders.ACCEPT_ENCODING).stream()
                .anyMatch(accepted -> accepted.contains("gzip"));
        ServerResponse.BodyBuilder response = ServerResponse.ok()
                .contentType(file.type())
                .eTag(file.etag())
                .cacheControl(
                        found.isImmutable()
                                ? CacheControl.maxAge(IMMUTABLE_MAX_AGE)
                                        .cachePublic()
                                        .immutable()
                                : CacheControl.noCache())
                .header(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
        if (isGzipped) {
            response.header(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        return response.bodyValue(file.content(isGzipped));
    }
}
