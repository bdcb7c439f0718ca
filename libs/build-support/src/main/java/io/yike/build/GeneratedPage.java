package io.yike.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * A page of the manual that is written by hand above a marker line, and by a test below it.
 *
 * @param generator the test, which the marker names
 */
public record GeneratedPage(Path file, Class<?> generator) {

    /** Returns the text above the marker. */
    public String handWritten() throws IOException {
        String page = Files.readString(file);
        int end = page.indexOf(marker());
        if (end < 0) {
            throw new AssertionError(file + " lacks the line " + marker());
        }
        return page.substring(0, end);
    }

    /** Puts the text below the marker if the tests run with {@code -Dyike.write=true}. */
    public void writeIfRequested(String generated) throws IOException {
        if (Boolean.getBoolean("yike.write")) {
            Files.writeString(file, pageWith(generated));
        }
    }

    /** Fails unless the page has this text below the marker. If requested, it first writes the text there. */
    public void assertUpToDate(String generated) throws IOException {
        writeIfRequested(generated);
        List<String> expected = pageWith(generated).lines().toList();
        int line = Arrays.mismatch(expected.toArray(), Files.readAllLines(file).toArray());
        if (line >= 0) {
            throw new AssertionError(file + " is out of date from line " + (line + 1)
                    + ". Regenerate it with: ./yike test " + generator.getSimpleName() + " -Dyike.write=true");
        }
    }

    private String pageWith(String generated) throws IOException {
        return handWritten() + marker() + generated;
    }

    private String marker() {
        return "<!-- " + generator.getSimpleName() + " generates everything below this line. -->\n";
    }
}
