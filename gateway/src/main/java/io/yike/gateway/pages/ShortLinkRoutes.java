package io.yike.gateway.pages;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import io.yike.gateway.session.SessionProperties;
import io.yike.pagefiles.PageFile;
import io.yike.pagefiles.PageFiles;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.HandlerFunction;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/// Serves short links, such as `/s/CODE`, and their QR codes at `/s/CODE/qr.svg`. The code is the id in Base64, so
/// nothing is stored and a link survives a change of name.
@Configuration(proxyBeanMethods = false)
class ShortLinkRoutes {

    private static final Pattern LINK = Pattern.compile("/./([\\w-]{22})(?:/|(/qr\\.svg))?");

    /// A cached redirect saves a returning visitor a round trip.
    private static final Duration REDIRECT_MAX_AGE = Duration.ofDays(7);

    /// The quiet zone that scanners need, in modules.
    private static final int MARGIN = 4;

    @Bean
    RouterFunction<ServerResponse> shortLinkRoute(SessionProperties session, PageRoutes pages) {
        return request -> {
            for (SharedPage page : SharedPage.values()) {
                Matcher link = request.path().startsWith(page.shortPrefix) ? LINK.matcher(request.path()) : null;
                if (link != null && link.matches() && PageRoutes.isReading(request)) {
                    String code = Objects.requireNonNull(link.group(1));
                    URI url = session.publicUrl().resolve(page.shortPrefix + code);
                    return Mono.fromCallable(() -> link.group(2) == null
                            ? redirect(page, code)
                            : pages.handler(new PageFiles.Found(qrCode(url), false)));
                }
            }
            return Mono.empty();
        };
    }

    private static HandlerFunction<ServerResponse> redirect(SharedPage page, String code) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(code));
        UUID id = new UUID(bytes.getLong(), bytes.getLong());
        return _ -> ServerResponse.status(HttpStatus.FOUND)
                .cacheControl(CacheControl.maxAge(REDIRECT_MAX_AGE))
                .location(URI.create(page.path + "?" + page.idParameter + "=" + id))
                .build();
    }

    /// Level Q keeps a poster readable with a quarter of the code damaged.
    private static PageFile qrCode(URI url) throws WriterException {
        ByteMatrix modules =
                Encoder.encode(url.toASCIIString(), ErrorCorrectionLevel.Q).getMatrix();
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < modules.getHeight(); y++) {
            for (int x = 0; x < modules.getWidth(); x++) {
                if (modules.get(x, y) == 1) {
                    path.append("M" + (x + MARGIN) + " " + (y + MARGIN) + "h1v1h-1z");
                }
            }
        }
        int size = modules.getWidth() + 2 * MARGIN;
        String svg = """
                <svg xmlns="http://www.w3.org/2000/svg" width="640" height="640" viewBox="0 0 %s %s" \
                shape-rendering="crispEdges"><rect width="100%%" height="100%%" fill="#fff"/><path d="%s"/></svg>
                """.formatted(size, size, path);
        return PageFile.of("qr.svg", svg.getBytes(StandardCharsets.UTF_8));
    }
}
