package io.yike.webhook.subscribing.domain;

import java.net.IDN;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// An endpoint's URL. It has only scheme, host, port, path and query, in a form that all parsers read alike. The host's
/// addresses are checked again after each DNS lookup.
public record EndpointUrl(URI uri) {

    public static final int MAX_LENGTH = 2048;

    private static final Pattern NUMBER = Pattern.compile("[0-9]+|0[xX][0-9a-fA-F]*");
    private static final Pattern IPV4 = Pattern.compile("(0|[1-9][0-9]{0,2})(\\.(0|[1-9][0-9]{0,2})){3}");
    private static final Pattern NAME =
            Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*\\.?");

    /// The reason why a URL is rejected.
    public enum UrlFault {
        URL_MALFORMED,
        URL_SCHEME_NOT_ALLOWED,
        URL_USER_INFO_NOT_ALLOWED,
        URL_FRAGMENT_NOT_ALLOWED,
        URL_PORT_NOT_ALLOWED,
        URL_HOST_NOT_ALLOWED,
        URL_ADDRESS_NOT_ALLOWED
    }

    public sealed interface Parsed {

        record Good(EndpointUrl url) implements Parsed {}

        record Bad(UrlFault why) implements Parsed {}
    }

    /// The configured limits on endpoint URLs.
    ///
    /// @param http whether plain HTTP is allowed
    /// @param isAllowed whether an address may be called
    public record Rules(boolean http, Predicate<InetAddress> isAllowed) {}

    /// Restores a stored URL without validating it again.
    public static EndpointUrl ofStored(String text) {
        return new EndpointUrl(URI.create(text));
    }

    public static Parsed parse(String text, Rules rules) {
        if (text.codePointCount(0, text.length()) > MAX_LENGTH) {
            return new Parsed.Bad(UrlFault.URL_MALFORMED);
        }
        Optional<URI> parsedUri = read(text);
        if (parsedUri.isEmpty()) {
            return new Parsed.Bad(UrlFault.URL_MALFORMED);
        }
        URI uri = parsedUri.get();
        String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
        if (!scheme.equals("https") && !(rules.http() && scheme.equals("http"))) {
            return new Parsed.Bad(UrlFault.URL_SCHEME_NOT_ALLOWED);
        }
        if (uri.getRawUserInfo() != null
                || String.valueOf(uri.getRawAuthority()).contains("@")) {
            return new Parsed.Bad(UrlFault.URL_USER_INFO_NOT_ALLOWED);
        }
        if (uri.getRawFragment() != null) {
            return new Parsed.Bad(UrlFault.URL_FRAGMENT_NOT_ALLOWED);
        }
        if (uri.getRawAuthority() == null) {
            return new Parsed.Bad(UrlFault.URL_MALFORMED);
        }
        if (uri.getHost() == null) {
            return new Parsed.Bad(UrlFault.URL_HOST_NOT_ALLOWED);
        }
        // Parsers disagree on a colon without a port: some use the default port, others fail.
        if (uri.getRawAuthority().endsWith(":") || uri.getPort() == 0 || uri.getPort() > 65535) {
            return new Parsed.Bad(UrlFault.URL_PORT_NOT_ALLOWED);
        }
        return findHostFault(uri.getHost().toLowerCase(Locale.ROOT), rules)
                .<Parsed>map(Parsed.Bad::new)
                .orElseGet(() -> new Parsed.Good(new EndpointUrl(uri)));
    }

    /// Returns the reason to reject the host, if there is one.
    private static Optional<UrlFault> findHostFault(String host, Rules rules) {
        if (host.startsWith("[")) {
            return findAddressFault(host.substring(1, host.length() - 1), rules);
        }
        if (!NAME.matcher(host).matches() || host.length() > 253) {
            return Optional.of(UrlFault.URL_HOST_NOT_ALLOWED);
        }
        String lastLabel = Arrays.asList(host.split("\\.")).getLast();
        if (NUMBER.matcher(lastLabel).matches()) {
            // Some parsers read 2130706433, 0x7f.1, 0177.0.0.1 and 127.1 as 127.0.0.1, so only four decimal numbers are
            // accepted.
            return IPV4.matcher(host).matches()
                    ? findAddressFault(host, rules)
                    : Optional.of(UrlFault.URL_HOST_NOT_ALLOWED);
        }
        return lastLabel.equals("localhost") && !rules.isAllowed().test(InetAddress.ofLiteral("127.0.0.1"))
                ? Optional.of(UrlFault.URL_HOST_NOT_ALLOWED)
                : Optional.empty();
    }

    private static Optional<UrlFault> findAddressFault(String literal, Rules rules) {
        if (literal.contains("%")) {
            return Optional.of(UrlFault.URL_HOST_NOT_ALLOWED);
        }
        try {
            return rules.isAllowed().test(InetAddress.ofLiteral(literal))
                    ? Optional.empty()
                    : Optional.of(UrlFault.URL_ADDRESS_NOT_ALLOWED);
        } catch (IllegalArgumentException invalid) {
            return Optional.of(UrlFault.URL_HOST_NOT_ALLOWED);
        }
    }

    /// Parses a URL, and converts an internationalised host name to Punycode.
    private static Optional<URI> read(String text) {
        try {
            URI uri = new URI(text.chars().allMatch(c -> c < 0x80) ? text : withPunycodeHost(text));
            return Optional.of(new URI(uri.toASCIIString()));
        } catch (URISyntaxException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static String withPunycodeHost(String text) {
        int begin = text.indexOf("://") + 3;
        int end = begin;
        while (end < text.length() && ":/?#".indexOf(text.charAt(end)) < 0) {
            end++;
        }
        if (begin < 3) {
            throw new IllegalArgumentException("The URL has no authority");
        }
        String host = text.substring(begin, end);
        return text.substring(0, begin) + IDN.toASCII(host, IDN.USE_STD3_ASCII_RULES) + text.substring(end);
    }

    @Override
    public String toString() {
        return uri.toString();
    }
}
