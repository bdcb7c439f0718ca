package io.yike.cli.settings;

import io.yike.facts.Amount;
import java.util.Currency;
import java.util.Map;

/// Writes a new `yike.yaml`: every key with its explanation, and unset keys commented out.
public final class SettingsTemplate {

    private static final int WIDTH = 110;

    private final StringBuilder text = new StringBuilder("""
            # The settings of this city. Restart `yike serve` after a change.
            # An unknown or invalid key stops the start. Passwords and keys are in secrets.properties.
            """);
    private String section = "";

    private SettingsTemplate() {}

    public static String render(Map<Setting, String> values, Currency currency) {
        var template = new SettingsTemplate();
        for (var setting : Setting.values()) {
            if (setting == Setting.SMTP_HOST) {
                template.addAmounts(currency);
            }
            String value = values.get(setting);
            if (setting == Setting.WECHAT_MINI_APP && value == null) {
                // Few cities can publish a mini program, and its guide names the key.
                continue;
            }
            template.add(
                    setting.key(), setting.description(), value == null ? setting.fallback() : value, value != null);
        }
        return template.text + """

                # Any other property of a service; docs/operate/configuration.md lists them.
                services:
                  # order-service:
                  #   yike.order.quote-holds: 10m
                """;
    }

    private void addAmounts(Currency currency) {
        text.append("\n# Starting values in %s. Once an operator saves delivery or courier tariffs under Settings,"
                        .formatted(currency))
                .append(" those apply.");
        for (var amount : Amount.values()) {
            add(
                    amount.key(),
                    amount.description(),
                    amount.startingValue(currency).toPlainString(),
                    true);
        }
    }

    private void add(String key, String description, String value, boolean isSet) {
        String[] names = key.split("\\.", 2);
        if (!names[0].equals(section)) {
            section = names[0];
            text.append('\n').append(section).append(":\n");
        }
        text.append(description.replaceAll("(.{1," + WIDTH + "})(?: |$)", "  # $1\n"))
                .append(isSet ? "  " : "  # ")
                .append(names[1])
                .append(':')
                .append(value.isEmpty() ? "" : " " + quoted(value))
                .append('\n');
    }

    private static String quoted(String value) {
        boolean isPlain = value.matches("-?[\\p{L}\\p{N}]([\\p{L}\\p{N} ,./_+-]|:[/\\d])*");
        return isPlain ? value : "'" + value.replace("'", "''") + "'";
    }
}
