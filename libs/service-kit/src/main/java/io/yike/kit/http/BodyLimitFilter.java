package io.yike.kit.http;

import io.yike.kit.problem.BodyTooLarge;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.Problems;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.PathContainer;
import org.springframework.util.unit.DataSize;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/// Rejects a body that exceeds its route's limit: immediately if the length is declared, otherwise while
/// reading. Also rejects a wildcard content type such as `image/*`, on which a route that accepts any image
/// would fail.
final class BodyLimitFilter extends OncePerRequestFilter {

    private record RouteLimit(PathPattern route, DataSize limit) {}

    private final DataSize defaultLimit;
    private final List<RouteLimit> limits;
    private final Problems problems;

    BodyLimitFilter(DataSize defaultLimit, Map<String, DataSize> limits, Problems problems) {
        PathPatternParser parser = new PathPatternParser();
        this.defaultLimit = defaultLimit;
        this.limits = limits.entrySet().stream()
                .map(entry -> new RouteLimit(parser.parse(entry.getKey()), entry.getValue()))
                .toList();
        this.problems = problems;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        long limit = limitOf(request).toBytes();
        if (request.getContentLengthLong() > limit) {
            problems.write(Problem.bodyTooLarge(limit), request, response);
            return;
        }
        String type = request.getContentType();
        if (type != null && type.contains("/*") && request.getContentLengthLong() != 0 && hasBody(request)) {
            problems.write(typeUnknown(), request, response);
            return;
        }
        chain.doFilter(new LimitedRequest(request, limit), response);
    }

    private static boolean hasBody(HttpServletRequest request) {
        return !request.getMethod().equals("GET") && !request.getMethod().equals("HEAD");
    }

    private static Problem typeUnknown() {
        return new Problem(415, "unsupported_media_type", "The media type is not supported", null, List.of(), null);
    }

    private DataSize limitOf(HttpServletRequest request) {
        PathContainer path = PathContainer.parsePath(request.getRequestURI());
        return limits.stream()
                .filter(limit -> limit.route().matches(path))
                .map(RouteLimit::limit)
                .findFirst()
                .orElse(defaultLimit);
    }

    private static final class LimitedRequest extends HttpServletRequestWrapper {

        private final long limit;
        private @Nullable ServletInputStream stream;

        LimitedRequest(HttpServletRequest request, long limit) {
            super(request);
            this.limit = limit;
        }

        @Override
        public ServletInputStream getInputStream() throws IOException {
            if (stream == null) {
                stream = new LimitedStream(super.getInputStream(), limit);
            }
            return stream;
        }

        @Override
        public BufferedReader getReader() throws IOException {
            String encoding = getCharacterEncoding();
            Charset charset = encoding == null ? StandardCharsets.UTF_8 : Charset.forName(encoding);
            return new BufferedReader(new InputStreamReader(getInputStream(), charset));
        }
    }

    private static final class LimitedStream extends ServletInputStream {

        private final ServletInputStream body;
        private final long limit;
        private long read;

        LimitedStream(ServletInputStream body, long limit) {
            this.body = body;
            this.limit = limit;
        }

        @Override
        public int read() throws IOException {
            int next = body.read();
            count(next < 0 ? 0 : 1);
            return next;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int bytes = body.read(buffer, offset, length);
            count(bytes);
            return bytes;
        }

        @Override
        public boolean isFinished() {
            return body.isFinished();
        }

        @Override
        public boolean isReady() {
            return body.isReady();
        }

        @Override
        public void setReadListener(ReadListener listener) {
            body.setReadListener(listener);
        }

        private void count(int bytes) throws IOException {
            if (bytes > 0) {
                read += bytes;
                if (read > limit) {
                    throw new BodyTooLarge(limit);
                }
            }
        }
    }
}
