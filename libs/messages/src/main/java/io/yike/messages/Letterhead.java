package io.yike.messages;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The city's branding around an email's text.
///
/// @param name the sender's name
/// @param colour as `#rrggbb`. It only decorates, so any colour keeps the text readable
/// @param footer the operator's legal details
public record Letterhead(
        @Nullable String name,
        @Nullable String colour,
        @Nullable String logoUrl,
        @Nullable String footer,
        @Nullable String legalName) {

    public static final Letterhead NONE = new Letterhead(null, null, null, null, null);

    private static final Pattern LINK = Pattern.compile("https?://\\S+");

    String plain(String body) {
        return footer == null ? body : body.stripTrailing() + "\n\n-- \n" + footer + "\n";
    }

    /// Returns the HTML alternative of the text. Without a colour or logo, the text needs none.
    Optional<String> html(String body, String senderName) {
        if (colour == null && logoUrl == null) {
            return Optional.empty();
        }
        String logo = logoUrl == null
                ? ""
                : "<img src=\"%s\" alt=\"\" width=\"40\" height=\"40\" style=\"vertical-align:middle\"> "
                        .formatted(escape(logoUrl));
        String lines = body.stripTrailing().lines().map(Letterhead::line).collect(Collectors.joining("<br>\n"));
        return Optional.of("""
                <!doctype html>
                <html><body><div style="max-width:560px;font:16px/1.5 sans-serif;border-top:6px solid %s">
                <p style="font-size:20px">%s<b>%s</b></p>
                <p>%s</p>
                <p style="font-size:13px">%s</p>
                </div></body></html>
                """.formatted(
                        colour == null ? "gray" : escape(colour),
                        logo,
                        escape(senderName),
                        lines,
                        footer == null ? "" : escape(footer)));
    }

    /// Only a line that is nothing but a URL becomes a link, so that a name inside a sentence cannot be one.
    private static String line(String text) {
        String escaped = escape(text);
        return LINK.matcher(text).matches() ? "<a href=\"" + escaped + "\">" + escaped + "</a>" : escaped;
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
