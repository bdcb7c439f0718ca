package io.yike.cli.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The form that the value of a setting must have.
///
/// @param expected completes the sentence "the value must be …"
record Check(String expected, Predicate<String> accepts) {

    static final Check TEXT = matching("text on one line", "\\P{Cntrl}+");
    static final Check WORD = matching("text without spaces", "\\p{Graph}+");
    static final Check KEY_FILE = matching("the path of a key file, not the key itself", "(?!-----)\\P{Cntrl}{1,250}");
    static final Check HOST = matching("a host name or IP address", "[\\w.:\\[\\]-]+");
    static final Check BOOLEAN = oneOf("true", "false");
    static final Check COUNT = matching("a whole number above 0", "[1-9]\\d{0,8}");
    static final Check AMOUNT = matching("an amount such as 4 or 2.50", "\\d{1,12}([.,]\\d{1,3})?");
    static final Check MEMORY = matching("a size such as 1500m or 2g", "[1-9]\\d{2,5}[mM]|[1-9]\\d{0,2}[gG]");
    static final Check PORT = new Check(
            "a port from 1 to 65535", text -> text.matches("[1-9]\\d{0,4}") && Integer.parseInt(text) <= 65_535);
    static final Check HTTP_URL = url("an http or https URL", "http", "https");
    static final Check TILE_URLS = new Check(
            "http or https URLs with {z}, {x} and {y}, separated by spaces",
            text -> Stream.of(text.split(",?\\s+|,(?=https?://)", -1))
                    .allMatch(url -> url.matches("(?=.*\\{z})(?=.*\\{x})(?=.*\\{-?y}).*")
                            && HTTP_URL.accepts().test(url.replaceAll("\\{([sxyzr]|-y)}", "a"))));
    static final Check PUBLIC_URL = new Check(
            "an https URL without a path (plain http is accepted for a loopback address only)", Check::isPublicUrl);

    static Check matching(String expected, String pattern) {
        return new Check(expected, text -> text.matches(pattern));
    }

    static Check oneOf(String... values) {
        return new Check("one of " + String.join(", ", values), List.of(values)::contains);
    }

    static Check listOf(String... values) {
        String one = "(" + String.join("|", values) + ")";
        return matching("a list of " + String.join(", ", values), one + "(, ?" + one + ")*");
    }

    static Check url(String expected, String... schemes) {
        return new Check(
                expected,
                text -> parse(text)
                        .filter(uri -> List.of(schemes).contains(String.valueOf(uri.getScheme())))
                        .isPresent());
    }

    private static boolean isPublicUrl(String text) {
        return parse(text)
                .filter(uri -> String.valueOf(uri.getRawPath()).matches("/?"))
                .filter(uri -> uri.getRawQuery() == null && uri.getRawFragment() == null && uri.getUserInfo() == null)
                .filter(uri -> "https".equals(uri.getScheme())
                        || ("http".equals(uri.getScheme()) && isLoopback(uri.getHost())))
                .isPresent();
    }

    /// Whether the host is a loopback address. It is not resolved, because a name that resolves to loopback today
    /// may resolve elsewhere tomorrow.
    static boolean isLoopback(@Nullable String host) {
        return host != null && host.matches("(?i)([\\w-]+\\.)*localhost|127(\\.\\d{1,3}){3}|\\[::1]|::1");
    }

    private static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text)).filter(uri -> uri.getHost() != null);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
