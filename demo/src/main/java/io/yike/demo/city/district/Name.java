package io.yike.demo.city.district;

import java.util.Locale;

/// A name in Chinese, the demo city's first language, and in English.
public record Name(String zh, String en) {

    /// The name in this computer's language, for a field that has no second language, such as a person's name.
    public String local() {
        return in(Locale.getDefault(Locale.Category.DISPLAY).getLanguage());
    }

    /// Returns the Chinese name for `zh`, and the English name for every other language.
    public String in(String language) {
        return language.equals("zh") ? zh : en;
    }
}
