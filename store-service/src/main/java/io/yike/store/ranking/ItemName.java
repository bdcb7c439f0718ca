package io.yike.store.ranking;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An item's name, split into the product and its size. Stores state the size separately or, as most
/// point-of-sale systems do, at the end of the name.
///
/// @param full the name with the size
public record ItemName(String product, @Nullable String size, String full) {

    private static final String AMOUNT =
            "\\d{1,5}(?:[.,]\\d{1,3})?\\s?" + "(?:ml|cl|l|kg|g|un|pcs|pack|毫升|升|千克|克|公斤|斤|[枚片粒抽卷只个支节包袋瓶罐盒])";
    private static final Pattern SIZE_AT_END = Pattern.compile(
            "[\\s,，(（]{0,3}(?<![\\w.,×*])((?:(?<=[\\s(（])约)?(?:\\d{1,3}\\s?[x×*]\\s?)?" + AMOUNT
                    + "(?:\\s?[x×*]\\s?\\d{1,3}\\p{IsHan}?)?(?:/\\p{IsHan}|装)?)[)）]?\\s?$",
            Pattern.CASE_INSENSITIVE);

    /// A size that ends a longer remark in brackets stays in the name.
    private static final Pattern OPEN_BRACKET = Pattern.compile("[(（][^()（）]*$");

    /// Splits an item's name into product and size. A size at the end of the name takes precedence over the stated
    /// one.
    public static ItemName of(String name, @Nullable String statedSize) {
        if (name.chars().anyMatch(Character::isDigit)) {
            Matcher size = SIZE_AT_END.matcher(name);
            if (size.find()
                    && size.start() > 0
                    && !OPEN_BRACKET.matcher(name.substring(0, size.start())).find()) {
                return new ItemName(name.substring(0, size.start()).strip(), size.group(1), name);
            }
        }
        if (statedSize == null) {
            return new ItemName(name, null, name);
        }
        String suffix = " " + statedSize;
        return name.endsWith(suffix) && name.length() > suffix.length()
                ? new ItemName(name.substring(0, name.length() - suffix.length()), statedSize, name)
                : new ItemName(name, statedSize, name + suffix);
    }
}
