package io.yike.pages;

import io.yike.pagefiles.ScriptComments;
import java.nio.charset.StandardCharsets;

/// A script or stylesheet without the comments and indentation that the gateway removes.
final class ServedScript {

    private ServedScript() {}

    static String of(String path, String source) {
        return new String(ScriptComments.strip(path, source.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }
}
