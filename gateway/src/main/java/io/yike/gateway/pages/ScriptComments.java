package io.yike.gateway.pages;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Removes documentation and type comments from the pages' scripts, which makes a first load about a fifth smaller.
/// Only comments that fill their lines are removed, and the line breaks stay, so stack traces match the sources.
final class ScriptComments {

    /// The pages' tests serve and measure scripts by the same pattern (`ServedScript`).
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(?:///.*|/\\*\\*(?>(?s:.*?)\\*/))$");

    private ScriptComments() {}

    /// Returns other files, and libraries with their licence comments, unchanged.
    static byte[] strip(String path, byte[] content) {
        if (!path.endsWith(".js") || path.startsWith("/lib/")) {
            return content;
        }
        return COMMENT.matcher(new String(content, StandardCharsets.UTF_8))
                .replaceAll(comment -> comment.group().replaceAll("[^\n]", ""))
                .getBytes(StandardCharsets.UTF_8);
    }
}
