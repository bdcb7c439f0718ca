package io.yike.gateway.docs;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the section of the manual that explains a screen of an app.
final class HelpTargets {

    /// @param anchor that of the English page; empty for the top of the page
    record Target(String screen, String path, String anchor) {

        boolean covers(String other) {
            return Stream.of("/", ".").anyMatch(separator -> (other + separator).startsWith(screen + separator));
        }
    }

    static final List<Target> ALL = Manual.readLines("help-targets.txt").stream()
            .map(line -> line.split(" +|#", 3))
            .map(parts -> new Target(parts[0], parts[1], parts.length > 2 ? parts[2] : ""))
            .toList();

    private HelpTargets() {}

    /// An unknown screen gets its app's guide, and an unknown app gets the manual's contents.
    static String urlFor(Manual manual, String screen, boolean isChinese) {
        return ALL.stream()
                .filter(target -> target.covers(screen))
                .max(Comparator.comparingInt(target -> target.screen().length()))
                .flatMap(target -> url(manual, target, isChinese))
                .orElseGet(() -> manual.contents(isChinese).url());
    }

    private static Optional<String> url(Manual manual, Target target, boolean isChinese) {
        return manual.find(target.path()).map(english -> {
            ManualPage page = isChinese ? manual.translationOf(english).orElse(english) : english;
            return page.url()
                    + english.anchorIn(page, target.anchor()).map("#"::concat).orElse("");
        });
    }
}
