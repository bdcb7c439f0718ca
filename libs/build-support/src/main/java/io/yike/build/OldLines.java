package io.yike.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Asks Git which lines already existed at a commit, so that a new check applies only to new code. */
final class OldLines {

    private final String commit;
    private final Map<Path, LongPredicate> byFile = new HashMap<>();

    OldLines(String commit) {
        this.commit = commit;
    }

    /** Without the history, as in a source archive or a shallow clone, every line counts as old. */
    boolean contains(Path file, long line) {
        return byFile.computeIfAbsent(file, this::read).test(line);
    }

    private LongPredicate read(Path file) {
        if (git(file, "cat-file", "-e", commit).isEmpty()) {
            return line -> true;
        }
        // Blame follows moved files and marks old lines with a caret. It fails for a file that Git does not track.
        List<String> blame = git(
                        file, "blame", "-s", "-w", "-C", "^" + commit, "--", String.valueOf(file.getFileName()))
                .orElse(List.of());
        return line -> line <= blame.size() && blame.get((int) line - 1).startsWith("^");
    }

    /** The output of Git in the file's folder; empty if it fails. */
    private static Optional<List<String>> git(Path file, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("git", "-C", String.valueOf(file.getParent()));
        builder.command().addAll(List.of(arguments));
        try {
            Process git = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return git.onExit().join().exitValue() == 0
                    ? Optional.of(output.lines().toList())
                    : Optional.empty();
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
    }
}
