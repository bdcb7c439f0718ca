package io.yike.gateway.brand;

import java.util.HexFormat;

/// Derives the web apps' colours from one. Each keeps its hue and saturation, and gets about the luminance of the
/// built-in colour that it replaces. Contrast depends only on luminance, so every colour stays readable.
public final class Palette {

    private static final int STEPS = 16;

    private final double[] rgb;

    /// Creates the palette of a colour, given as `#rrggbb`.
    public Palette(String colour) {
        int value = HexFormat.fromHexDigits(colour, 1, 7);
        this.rgb = new double[] {(value >> 16) / 255.0, (value >> 8 & 0xff) / 255.0, (value & 0xff) / 255.0};
    }

    /// The colour of buttons and headers in the light theme, under white text.
    public String action() {
        return within(0, 0.145);
    }

    /// Returns the variables of `look.css` for both themes. `.around` is the illustration of walking times.
    public String css() {
        String onDark = within(0.148, 0.15);
        String dark = "{--go:%s;--go-text:%s;--go-wash:%s}".formatted(onDark, within(0.55, 1), at(0.03));
        return ":root{--go:%s;--go-text:%s;--go-wash:%s;--go-on-dark:%s}\n"
                        .formatted(action(), within(0, 0.1), at(0.83), onDark)
                + ".around{--near:%s;--walk:%s;--far:%s}\n".formatted(at(0.28), at(0.5), at(0.8))
                + "@media (prefers-color-scheme:dark){:root:not([data-light=day])" + dark
                + ":root:not([data-light=day]) .around" + darkRings() + "}\n"
                + "[data-light=night]" + dark + "[data-light=night] .around" + darkRings() + "\n";
    }

    private String darkRings() {
        return "{--near:%s;--walk:%s;--far:%s}".formatted(at(0.14), at(0.076), at(0.02));
    }

    private String within(double darkest, double lightest) {
        double own = luminance(rgb);
        return own >= darkest && own <= lightest ? hex(rgb) : at(Math.clamp(own, darkest, lightest));
    }

    /// Bisects the HSL lightness, with which the luminance grows.
    private String at(double luminance) {
        double low = 0;
        double high = 1;
        for (int step = 0; step < STEPS; step++) {
            double middle = (low + high) / 2;
            if (luminance(withLightness(middle)) < luminance) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return hex(withLightness(low));
    }

    private double[] withLightness(double lightness) {
        double own = (Math.max(rgb[0], Math.max(rgb[1], rgb[2])) + Math.min(rgb[0], Math.min(rgb[1], rgb[2]))) / 2;
        double ownRange = 1 - Math.abs(2 * own - 1);
        double scale = ownRange == 0 ? 0 : (1 - Math.abs(2 * lightness - 1)) / ownRange;
        return new double[] {
            lightness + (rgb[0] - own) * scale, lightness + (rgb[1] - own) * scale, lightness + (rgb[2] - own) * scale
        };
    }

    /// The relative luminance, as WCAG 2 defines it.
    private static double luminance(double[] colour) {
        return 0.2126 * linear(colour[0]) + 0.7152 * linear(colour[1]) + 0.0722 * linear(colour[2]);
    }

    private static double linear(double channel) {
        return channel <= 0.04045 ? channel / 12.92 : Math.pow((channel + 0.055) / 1.055, 2.4);
    }

    private static String hex(double[] colour) {
        return "#%02x%02x%02x"
                .formatted(Math.round(colour[0] * 255), Math.round(colour[1] * 255), Math.round(colour[2] * 255));
    }
}
