package io.yike.pagefiles;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.springframework.http.MediaType;

/// A file for browsers, held in memory in plain and gzipped form.
public final class PageFile {

    private static final Map<String, MediaType> TYPES = Map.of(
            "html", MediaType.valueOf("text/html;charset=UTF-8"),
            "js", MediaType.valueOf("text/javascript;charset=UTF-8"),
            "css", MediaType.valueOf("text/css;charset=UTF-8"),
            "json", MediaType.APPLICATION_JSON,
            "geojson", MediaType.valueOf("application/geo+json"),
            "webmanifest", MediaType.valueOf("application/manifest+json"),
            "svg", MediaType.valueOf("image/svg+xml"),
            "png", MediaType.IMAGE_PNG);

    private final MediaType type;
    private final byte[] content;
    private final byte[] gzipped;
    private final String etag;

    private PageFile(MediaType type, byte[] content) {
        this.type = type;
        this.content = content;
        this.gzipped = gzip(content);
        this.etag = "W/\"" + fingerprint(content) + "\"";
    }

    public MediaType type() {
        return type;
    }

    public byte[] content(boolean isGzipped) {
        return isGzipped ? gzipped : content;
    }

    /// The weak ETag, which changes with the content.
    public String etag() {
        return etag;
    }

    /// Whether files with this extension are served. Notes and tests beside the web apps are not.
    static boolean isServed(String path) {
        return TYPES.containsKey(extension(path));
    }

    public static PageFile of(String path, byte[] content) {
        return new PageFile(Objects.requireNonNull(TYPES.get(extension(path)), path), content);
    }

    public static String fingerprint(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content), 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String extension(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    private static byte[] gzip(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
