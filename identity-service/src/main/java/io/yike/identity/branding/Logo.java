package io.yike.identity.branding;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;

/// The logo's two PNG images, in Base64.
///
/// The operator's browser draws them, so that no server decodes an upload.
public record Logo(String mark, String appIcon) {

    private static final int MARK_PIXELS = 192;
    private static final int APP_ICON_PIXELS = 512;

    private static final long SIGNATURE = 0x89504E470D0A1A0AL;

    /// The length and type of the chunk that starts every PNG. Its width and height follow.
    private static final long HEADER_CHUNK = 0x0000000D49484452L;

    /// The type and checksum of the chunk that ends every PNG.
    private static final long END_CHUNK = 0x49454E44AE426082L;

    private static final int SHORTEST_PNG = 57;

    static Logo of(byte[] mark, byte[] appIcon) {
        return new Logo(
                Base64.getEncoder().encodeToString(mark), Base64.getEncoder().encodeToString(appIcon));
    }

    /// Returns the logo if both images are complete, square PNG files of their allowed size. The server never decodes
    /// the pixels.
    public static Optional<Logo> parse(String mark, String appIcon) {
        try {
            byte[] small = Base64.getDecoder().decode(mark);
            byte[] large = Base64.getDecoder().decode(appIcon);
            return isSquarePng(small, MARK_PIXELS) && isSquarePng(large, APP_ICON_PIXELS)
                    ? Optional.of(of(small, large))
                    : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private static boolean isSquarePng(byte[] image, int maxPixels) {
        ByteBuffer png = ByteBuffer.wrap(image);
        if (image.length < SHORTEST_PNG || png.getLong() != SIGNATURE || png.getLong() != HEADER_CHUNK) {
            return false;
        }
        int width = png.getInt();
        return width > 0
                && width <= maxPixels
                && png.getInt() == width
                && png.getLong(image.length - Long.BYTES) == END_CHUNK;
    }
}
