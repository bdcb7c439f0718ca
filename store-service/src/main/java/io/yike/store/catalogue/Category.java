package io.yike.store.catalogue;

import io.yike.search.Folding;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A category as buyers see it. Stores enter categories as free text, so `饮料`, `drinks` and `Drinks >
/// Juice` are merged into one of the standard categories in `categories.txt`. Any other text is a
/// category of its own, except a placeholder such as `无` or `N/A`.
///
/// @param order its place in a shop; the stores' own categories come last
/// @param name empty for a placeholder
/// @param names by language; empty unless it is a standard category
/// @param searchWords words that find all its items
public record Category(
        String id,
        int order,
        String name,
        Map<String, String> names,
        @Nullable String picture,
        List<String> searchWords) {

    public static final Comparator<Category> SHOP_ORDER =
            Comparator.comparingInt(Category::order).thenComparing(Category::id);

    private static final int CUSTOM_ORDER = 1_000;
    private static final int MAX_CACHED = 20_000;
    private static final Pattern LEVELS = Pattern.compile("[/\\\\>›»→]");
    private static final Pattern NOT_LETTERS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Map<String, Category> CACHE = new ConcurrentHashMap<>();

    /// What tills and shopkeepers write for "no category", as keys.
    private static final Set<String> PLACEHOLDERS = Set.of("""
            无, 暂无, 没有, 空, 未分类, 无分类, 不分类, 暂无分类, 未分组, 无类别, 未知, 未设置, 未指定, 未定义, 默认, 默认分类,
            默认类别, 默认分组, na, none, null, nil, nan, false, undefined, unknown, unassigned, default, defaultcategory,
            nocategory, uncategorized, uncategorised, unclassified, nd, nenhum, nenhuma, indefinido, semcategoria,
            semfamilia, naodefinido, naoclassificado, sincategoria""".split(",\\s+"));

    /// Returns the category of the text's top level that is more than a number or a placeholder.
    public static Category of(String enteredText) {
        Category cached = CACHE.get(enteredText);
        if (cached != null) {
            return cached;
        }
        if (CACHE.size() >= MAX_CACHED) {
            CACHE.clear();
        }
        return CACHE.computeIfAbsent(enteredText, Category::resolve);
    }

    /// Whether this is a standard category and the store's text has no subcategory, so that the text adds no
    /// search words.
    public boolean isNamedBy(String enteredText) {
        return isStandard() && !LEVELS.matcher(enteredText).find();
    }

    /// Whether buyers can read its name. Some tills export only a category's number.
    public boolean isReadable() {
        return hasLetter(name);
    }

    /// Whether the text only says that the item has no category.
    public boolean isPlaceholder() {
        return name.isEmpty();
    }

    public boolean isStandard() {
        return order < CUSTOM_ORDER;
    }

    private static boolean hasLetter(String text) {
        return text.codePoints().anyMatch(point -> Character.isLetter(point) || Character.isEmojiPresentation(point));
    }

    private static boolean isPlaceholder(String text) {
        String key = key(text);
        return PLACEHOLDERS.contains(key) || (!hasLetter(text) && key.chars().allMatch(digit -> digit == '0'));
    }

    private static Category resolve(String enteredText) {
        // The slash in `N/A` separates no levels.
        List<String> levels = isPlaceholder(enteredText)
                ? List.of()
                : LEVELS.splitAsStream(enteredText)
                        .map(String::strip)
                        .filter(level -> !isPlaceholder(level))
                        .toList();
        String top = levels.stream().filter(Category::hasLetter).findFirst().orElse(enteredText);
        String key = key(top);
        Category standard = Standard.BY_NAME.get(key);
        String name = levels.isEmpty() ? "" : top;
        return standard != null
                ? standard
                : new Category(key.isEmpty() ? top : key, CUSTOM_ORDER, name, Map.of(), null, List.of());
    }

    private static String key(String name) {
        return NOT_LETTERS.matcher(Folding.fold(name.replace("&", "and"))).replaceAll("");
    }

    /// Holds the standard categories, which are loaded on first use.
    private static final class Standard {

        static final Map<String, Category> BY_NAME = read();

        private static Map<String, Category> read() {
            Map<String, Category> byName = new HashMap<>();
            List<String> lines =
                    text().lines().filter(line -> !line.startsWith("#")).toList();
            for (int order = 0; order < lines.size(); order++) {
                List<String> cells = split(lines.get(order), "\\|");
                Category category = new Category(
                        cells.get(0),
                        order,
                        cells.get(3),
                        Map.of("zh", cells.get(2), "en", cells.get(3), "pt", cells.get(4)),
                        "goods/" + cells.get(1),
                        split(cells.get(5), ","));
                List<String> names = new ArrayList<>(split(cells.get(6), ","));
                names.addAll(category.names().values());
                names.add(category.id());
                names.forEach(name -> byName.put(key(name), category));
            }
            return byName;
        }

        private static List<String> split(String text, String separator) {
            return Stream.of(text.split(separator, -1)).map(String::strip).toList();
        }

        private static String text() {
            try (InputStream in =
                    Objects.requireNonNull(Category.class.getResourceAsStream("/io/yike/store/categories.txt"))) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
