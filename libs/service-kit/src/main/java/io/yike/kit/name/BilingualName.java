package io.yike.kit.name;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A name in the city's first language and, optionally, in a second one. The API and the tables call the two `name`
/// and `secondName`.
public record BilingualName(String first, @Nullable String second) {

    /// Returns the name for a reader, by the rule of the web apps: by script if only one name is Chinese, and otherwise
    /// the first name for readers of the city's first language.
    public String in(String language, String firstLanguage) {
        if (second == null) {
            return first;
        }
        boolean readsFirst = isChinese(first) == isChinese(second)
                ? language.equals(firstLanguage)
                : isChinese(first) == language.equals("zh");
        return readsFirst ? first : second;
    }

    /// Returns the one or two names.
    public List<String> all() {
        return second == null ? List.of(first) : List.of(first, second);
    }

    private static boolean isChinese(String name) {
        return name.codePoints().anyMatch(Character::isIdeographic);
    }
}
