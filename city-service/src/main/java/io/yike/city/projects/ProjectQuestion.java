package io.yike.city.projects;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The question of the survey that starts by itself after a project has opened.
///
/// @param first in the city's first language
/// @param second in the city's second language; null if it has none
record ProjectQuestion(String first, @Nullable String second) {

    private static final String ENGLISH = "%s: is it what you wished for?";
    private static final Map<String, String> TRANSLATIONS =
            Map.of("zh", "%s：是您想要的吗？", "pt", "%s: corresponde ao que pediu?");

    /// A language without a translation gets the English question.
    static ProjectQuestion of(String title, @Nullable String secondTitle, List<String> languages) {
        return new ProjectQuestion(
                ask(title, languages.getFirst()),
                languages.size() > 1 ? ask(Objects.requireNonNullElse(secondTitle, title), languages.get(1)) : null);
    }

    private static String ask(String title, String language) {
        return TRANSLATIONS.getOrDefault(language, ENGLISH).formatted(title);
    }
}
