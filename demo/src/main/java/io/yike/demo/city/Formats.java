package io.yike.demo.city;

import io.yike.contracts.common.model.MoneyJson;
import java.time.Duration;
import java.util.Locale;

/// Formats amounts, durations and columns for the console.
public final class Formats {

    private Formats() {}

    /// Formats an amount, e.g. `¥12.50`.
    static String money(MoneyJson money) {
        String sign = money.getCurrency().equals("CNY") ? "¥" : money.getCurrency() + " ";
        return "%s%d.%02d".formatted(sign, money.getAmount() / 100, Math.abs(money.getAmount() % 100));
    }

    /// Formats seconds, e.g. `    4.2 s`, padded to a width that fits a few hours.
    public static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%7.1f s", seconds);
    }

    public static String seconds(Duration duration) {
        return seconds(duration.toMillis() / 1000.0).strip();
    }

    /// Cuts the text to the width, or pads it with spaces.
    static String column(String text, int width) {
        return text.length() > width ? text.substring(0, width - 1) + "…" : text + " ".repeat(width - text.length());
    }
}
