package io.yike.store.restrictions;

import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Restriction;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides the conditions for selling an item. Every way of selling asks this class when it reads the item, so
/// it makes no difference how or when the item was entered.
///
/// An age limit is separate from a licence, because countries differ in which goods need a licence. A store's answer
/// for a category can only add restrictions.
public final class RestrictionRules {

    /// The licences, most strictly regulated first. A category with several matches, such as "Wine and tobacco",
    /// gets the first.
    private static final List<Licence> STRICTEST_FIRST = Stream.concat(
                    Stream.of(Licence.TOBACCO, Licence.MEDICINE, Licence.ALCOHOL), Stream.of(Licence.values()))
            .distinct()
            .toList();

    /// Separates the levels of "Drinks > Wine" and the members of "Beer, wine and spirits".
    private static final Pattern SEPARATOR = Pattern.compile(
            "[/\\\\>|,;:&+()_、·›»→和及与]" + "|\\s(?:[-–—]|and|or|e|ou)\\s|(?<=\\p{IsHan})[-–—\\s]+(?=\\p{IsHan})");

    /// The size limit of the cache of matches by category, which is needed because categories are free text.
    private static final int MAX_CACHED = 20_000;

    private final Map<Licence, List<CategoryPattern>> patterns = new EnumMap<>(Licence.class);
    private final List<CategoryPattern> exceptions;
    private final List<CategoryPattern> ageLimited;
    private final Set<Licence> waived;
    private final boolean tobaccoAtCounterOnly;
    private final Map<String, Listed> cache = new ConcurrentHashMap<>();

    /// What the operator's list says about a category.
    ///
    /// @param kinds every group that matches, most strictly regulated first
    /// @param isExcepted whether an exception matches the category or one of its parts
    private record Listed(List<Licence> kinds, boolean isAgeLimited, boolean isExcepted) {
        static final Listed NOT = new Listed(List.of(), false, false);
        static final Listed EXCEPTION = new Listed(List.of(), false, true);
    }

    /// Compiles the operator's list of restricted categories.
    ///
    /// @param country the ISO 3166-1 alpha-2 code; China prohibits selling tobacco online
    RestrictionRules(CategoryList list, String country) {
        list.byLicence().forEach((licence, entries) -> patterns.put(licence, patterns(entries)));
        this.exceptions = patterns(list.exceptions());
        this.ageLimited = patterns(list.ageLimited());
        this.waived = list.waived();
        this.tobaccoAtCounterOnly = country.equals("CN");
    }

    private static List<CategoryPattern> patterns(List<String> entries) {
        return entries.stream().map(CategoryPattern::of).toList();
    }

    /// The conditions for an item of this category, at a store that has no setting for it.
    ///
    /// @param stated the licence that the store entered for the item
    public Restriction of(@Nullable Licence stated, @Nullable String category) {
        return of(stated, category, CategorySetting.NONE);
    }

    /// The conditions for an item of this category.
    ///
    /// @param stated the licence that the store entered for the item
    /// @param own the store's setting for the category
    public Restriction of(@Nullable Licence stated, @Nullable String category, CategorySetting own) {
        Listed listed = category == null ? Listed.NOT : listed(category);
        boolean isTobacco = isOfKind(Licence.TOBACCO, stated, own, listed);
        boolean isForAdults = isTobacco
                || isOfKind(Licence.ALCOHOL, stated, own, listed)
                || listed.isAgeLimited()
                || Boolean.TRUE.equals(own.ageRestricted());
        Licence ofItem = required(stated);
        Licence ofCity = required(listed);
        Licence ofStore = required(own.licence());
        return new Restriction(
                ofItem == null && ofCity != null ? ofStore : ofItem,
                ofCity == null ? ofStore : ofCity,
                isTobacco && tobaccoAtCounterOnly,
                isForAdults);
    }

    /// The licences that no item needs.
    public List<Licence> waived() {
        return waived.stream().sorted().toList();
    }

    /// Whether the operator's list has the category among goods of this kind, even if their licence is waived.
    public boolean lists(String category, Licence kind) {
        return listed(category).kinds().contains(kind);
    }

    /// Whether the operator's list names the category, as restricted or as an exception.
    public boolean decides(String category) {
        return !listed(category).equals(Listed.NOT);
    }

    private static boolean isOfKind(Licence kind, @Nullable Licence stated, CategorySetting own, Listed listed) {
        return stated == kind || own.licence() == kind || listed.kinds().contains(kind);
    }

    private @Nullable Licence required(@Nullable Licence licence) {
        return licence == null || waived.contains(licence) ? null : licence;
    }

    private @Nullable Licence required(Listed listed) {
        for (Licence kind : listed.kinds()) {
            if (!waived.contains(kind)) {
                return kind;
            }
        }
        return null;
    }

    private Listed listed(String category) {
        if (cache.size() >= MAX_CACHED) {
            cache.clear();
        }
        return cache.computeIfAbsent(category, this::match);
    }

    private Listed match(String category) {
        String folded = CategoryPattern.fold(category);
        List<String> categoryWords = CategoryPattern.words(folded);
        if (exceptions.stream().anyMatch(exception -> exception.names(categoryWords))) {
            return Listed.EXCEPTION;
        }
        List<List<String>> allParts =
                SEPARATOR.splitAsStream(folded).map(CategoryPattern::words).toList();
        List<List<String>> parts = allParts.stream()
                .filter(part -> exceptions.stream().noneMatch(exception -> exception.matches(part)))
                .toList();
        Predicate<CategoryPattern> matches =
                pattern -> pattern.names(categoryWords) || parts.stream().anyMatch(pattern::matches);
        return new Listed(
                STRICTEST_FIRST.stream()
                        .filter(licence -> patterns.getOrDefault(licence, List.of()).stream()
                                .anyMatch(matches))
                        .toList(),
                ageLimited.stream().anyMatch(matches),
                parts.size() < allParts.size());
    }
}
