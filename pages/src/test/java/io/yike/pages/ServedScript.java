package io.yike.pages;

import java.util.regex.Pattern;

/// A script as browsers receive it. The pattern is that of the gateway's `ScriptComments`.
final class ServedScript {

    static final Pattern COMMENT = Pattern.compile("(?m)^ *(?:///.*|/\\*\\*(?>(?s:.*?)\\*/))$");

    private ServedScript() {}

    static String of(String path, String source) {
        return path.endsWith(".js")
                ? COMMENT.matcher(source).replaceAll(comment -> comment.group().replaceAll("[^\n]", ""))
                : source;
    }
}
