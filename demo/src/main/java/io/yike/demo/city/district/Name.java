package io.yike.demo.city.district;

/// A name in Chinese, the demo city's first language, and in English.
public record Name(String zh, String en) {

    /// Both names in one text, for a field that has no second language, such as a person's name.
    public String both() {
        return zh.equals(en) ? zh : zh + " " + en;
    }

    /// Returns the Chinese name for `zh`, and the English name for every other language.
    public String in(String language) {
        return language.equals("zh") ? zh : en;
    }
}
