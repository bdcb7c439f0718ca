package io.yike.pagefiles;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.springframework.util.StringUtils;

/// Removes indentation, JSDoc comments and full-line comments from the pages' scripts and styles, which makes a first
/// load about a quarter smaller. The line breaks stay, so the line numbers in stack traces match the sources.
///
/// The code is not parsed. `pages/lint` rejects strings whose value this would change.
public final class ScriptComments {

    /// Matches the comments and indentation to remove.
    private static final Pattern REMOVED = Pattern.compile("(?m)^ *//.*|(?:^ */\\*|/\\*\\*)(?s:.*?)\\*/ ?|^ +");

    private ScriptComments() {}

    /// Removes comments and indentation from a script or style sheet. Other files and third-party libraries are
    /// returned unchanged.
    public static byte[] strip(String path, byte[] content) {
        if (!(path.endsWith(".js") || path.endsWith(".css")) || path.startsWith("/lib/")) {
            return content;
        }
        return REMOVED.matcher(new String(content, StandardCharsets.UTF_8))
                .replaceAll(match -> "\n".repeat(StringUtils.countOccurrencesOf(match.group(), "\n")))
                .getBytes(StandardCharsets.UTF_8);
    }
}
