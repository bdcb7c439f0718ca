package io.yike.cli.settings;

import io.yike.cli.process.SystemProperty;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// The locale's character set, in which Java reads its arguments and writes a child's environment. Java silently
/// replaces the characters that this set lacks.
public record LocaleEncoding(Charset charset) {

    private static final String ADVICE = "install a UTF-8 locale and select it, for example with LC_ALL=C.UTF-8";
    private static final char REPLACEMENT = '\uFFFD';

    public static LocaleEncoding current() {
        return new LocaleEncoding(Charset.forName(SystemProperty.get("sun.jnu.encoding")));
    }

    /// Checks the environment variables of a service.
    ///
    /// @throws InvalidSettings naming each one that would arrive changed, but not its value, which may be a secret
    public void requireEncodable(Map<String, String> variables) {
        List<String> names = variables.entrySet().stream()
                .filter(variable -> !charset.newEncoder().canEncode(variable.getValue()))
                .map(variable -> describe(variable.getKey()))
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            throw new InvalidSettings("%s cannot be encoded in the locale's character set %s; %s"
                    .formatted(String.join(", ", names), charset, ADVICE));
        }
    }

    /// Checks text that the operator has typed.
    ///
    /// @throws IllegalArgumentException if some of its bytes could not be decoded
    public static void requireDecoded(String text) {
        if (text.indexOf(REPLACEMENT) >= 0) {
            throw new IllegalArgumentException(
                    "some characters could not be read; set the terminal to UTF-8, and " + ADVICE);
        }
    }

    private static String describe(String variable) {
        if (variable.equals("SPRING_APPLICATION_JSON")) {
            return "a value under templates or services";
        }
        return Arrays.stream(Setting.values())
                .filter(setting -> setting.variable().equals(variable))
                .map(Setting::key)
                .findFirst()
                .orElse(variable);
    }
}
