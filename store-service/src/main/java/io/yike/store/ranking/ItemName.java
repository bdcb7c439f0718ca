package io.yike.store.ranking;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An item's name, split into the product and its size. Stores state the size separately or, as most
/// point-of-sale systems do, at the end of the name.
///
/// @param full the name with the size
public record ItemName(String product, @Nullable String size, String full) {

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private static final String AMOUNT =
            "\\d{1,5}(?:[.,]\\d{1,3})?\\s?" + "(?:ml|cl|l|kg|g|un|pcs|pack|毫升|升|千克|克|公斤|斤|[枚片粒抽卷只个支节包袋瓶罐盒])";
    private static final Pattern SIZE_AT_END = Pattern.compile(
            "[\\s,，(（]{0,3}(?<![\\w.,×*])((?:(?<=[\\s(（])约)?(?:\\d{1,3}\\s?[x×*]\\s?)?" + AMOUNT
                    + "(?:\\s?[x×*]\\s?\\d{1,3}\\p{IsHan}?)?(?:/\\p{IsHan}|装)?)[)）]?\\s?$",
            Pattern.CASE_INSENSITIVE);

    /// What makes an amount at the end of a name part of a longer text: an open bracket, the start of a range or a sum,
    /// or a word for a limit. Such an amount stays in the name.
    private static final Pattern BEFORE_OTHER_AMOUNT = Pattern.compile(
            "(?:[(（][^()（）]*|(?<![a-z\\d])\\d+\\s?(?:k?g|m?l|公?斤|克)?\\s?(?:[-–—~～〜至到+/]|to|a|à|bis)"
                    + "|[<>≤≥]|(?:适合|适用|建议|推荐|承重|载重|体重|最大|[送赠])[:：]?|(?<!\\p{L})(?:up to|max\\.?|under|over|for|até|bis|hasta))\\s*$",
            Pattern.CASE_INSENSITIVE);

    /// A range such as `41～50斤` tells a product's sizes apart, although it is no amount of goods.
    private static final Pattern RANGE_START =
            Pattern.compile("[\\s,，(（]{0,3}(?<![\\w.,])(\\d{1,5}(?:[.,]\\d{1,3})?(?:k?g|斤)?[-–—~～〜至到])$");

    /// Splits an item's name into product and size. A size at the end of the name takes precedence over the stated
    /// one, unless it is only the end of the stated one.
    public static ItemName of(String name, @Nullable String statedSize) {
        ItemName stated = withStatedSize(name, statedSize);
        Matcher size = name.chars().anyMatch(Character::isDigit) ? SIZE_AT_END.matcher(name) : null;
        if (size == null
                || !size.find()
                || size.start() == 0
                || size.start() > stated.product().length()) {
            return stated;
        }
        String before = name.substring(0, size.start());
        if (!BEFORE_OTHER_AMOUNT.matcher(before).find()) {
            return new ItemName(before.strip(), size.group(1), name);
        }
        Matcher range = RANGE_START.matcher(before);
        return range.find() && range.start() > 0
                ? new ItemName(before.substring(0, range.start()).strip(), range.group(1) + size.group(1), name)
                : stated;
    }

    /// Returns a hash of the name without its size, which the sizes of one product share on every instance. An
    /// item without a size is none of those sizes: nothing says that it is the same goods.
    public long productId() {
        long id = size == null ? ~FNV_OFFSET : FNV_OFFSET;
        String folded = Goods.folded(product);
        for (int i = 0; i < folded.length(); i++) {
            id = (id ^ folded.charAt(i)) * FNV_PRIME;
        }
        // Mix the hash once more, because the high bits sort and filter products and the last character barely
        // affects them.
        return (id ^ (id >>> 29)) * 0x9E3779B97F4A7C15L;
    }

    private static ItemName withStatedSize(String name, @Nullable String statedSize) {
        if (statedSize == null) {
            return new ItemName(name, null, name);
        }
        String suffix = " " + statedSize;
        return name.endsWith(suffix) && name.length() > suffix.length()
                ? new ItemName(name.substring(0, name.length() - suffix.length()), statedSize, name)
                : new ItemName(name, statedSize, name + suffix);
    }
}
