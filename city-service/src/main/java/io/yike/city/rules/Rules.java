package io.yike.city.rules;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The city's standards for its circles. The JSON form is the same as in the API contract.
///
/// The pairs of larger and smaller categories are fixed in the code, so they apply to every stored rulebook. A pair
/// counts only if the larger outlet sells the smaller one's everyday goods to anyone who walks in.
///
/// @param grades from the lowest to the highest
/// @param ordersShare the share of a site study's weight that unmet demand has; the population has the rest
/// @param area the city's bounding box; null if it is not set
public record Rules(
        String name,
        List<Category> categories,
        List<Grade> grades,
        Walking walking,
        Liveness liveness,
        SurveyRules surveys,
        double ordersShare,
        @Nullable Area area,
        @Nullable Targets targets,
        List<Source> sources) {

    /// The average household size in China's 2020 census.
    private static final double PEOPLE_PER_HOUSEHOLD = 2.62;

    private static final int SAMPLE_PERCENT = 20;

    private static final int MAX_UNKNOWN_PERCENT = 10;

    /// For a category, the categories of larger outlets that sell the same goods, and so serve its need too.
    private static final Map<String, List<String>> LARGER = Map.of(
            "convenience_store", List.of("supermarket"),
            "fresh_food", List.of("supermarket", "vegetable_market"));

    public Rules {
        categories = List.copyOf(categories);
        grades = List.copyOf(grades);
        sources = List.copyOf(sources);
    }

    /// A text in Chinese and English.
    public record BilingualText(String zh, String en) {}

    public enum Tier {
        @JsonProperty("basic")
        BASIC,
        @JsonProperty("quality")
        QUALITY
    }

    /// A kind of outlet.
    ///
    /// @param minutes the longest acceptable walking time to such an outlet
    /// @param providedBy the listing types and store capabilities that automatically belong to this category
    /// @param aliases the names that registers use for it
    /// @param graded false if circles and their grades ignore it; null means true
    public record Category(
            String code,
            BilingualText name,
            Tier tier,
            int minutes,
            List<String> providedBy,
            List<String> aliases,
            @Nullable String source,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean graded) {

        public Category {
            providedBy = List.copyOf(providedBy);
            aliases = List.copyOf(aliases);
        }

        public Duration walk() {
            return Duration.ofMinutes(minutes);
        }

        public boolean countsTowardsGrades() {
            return !Boolean.FALSE.equals(graded);
        }

        /// Returns the codes of the larger categories whose outlets count for this one.
        public List<String> alsoServedBy() {
            return LARGER.getOrDefault(code, List.of());
        }

        /// Whether an outlet of these categories satisfies the need for this one.
        public boolean servedByAnyOf(List<String> codes) {
            return codes.contains(code) || alsoServedBy().stream().anyMatch(codes::contains);
        }

        Category withGraded(boolean counts) {
            return new Category(code, name, tier, minutes, providedBy, aliases, source, counts ? null : Boolean.FALSE);
        }
    }

    /// A grade, with the numbers of basic and quality categories that a circle needs for it.
    public record Grade(String code, BilingualText name, int basicAtLeast, int qualityAtLeast) {}

    public record Walking(double metresPerSecond, double elderMetresPerSecond) {}

    /// The rules for deciding whether an outlet still exists.
    ///
    /// @param registered the evidence strength of a register line or a listing; a completed order has strength 1
    /// @param seen the evidence strength of one resident's sighting
    /// @param graceDays for how many days after a temporary closure the outlet still counts as alive
    /// @param stopDays on how many days a week a mobile outlet must be at a stop to count there
    public record Liveness(
            int halfLifeDays,
            double aliveFrom,
            double checkFrom,
            @Nullable Double registered,
            @Nullable Double seen,
            @Nullable Integer graceDays,
            @Nullable Integer stopDays) {

        /// Fills in defaults for the optional fields, which rules from an earlier release lack.
        public Liveness {
            registered = registered == null ? Double.valueOf(0.7) : registered;
            seen = seen == null ? Double.valueOf(0.6) : seen;
            graceDays = graceDays == null ? Integer.valueOf(14) : graceDays;
            stopDays = stopDays == null ? Integer.valueOf(2) : stopDays;
        }

        public double registeredStrength() {
            return Objects.requireNonNull(registered);
        }

        public double seenStrength() {
            return Objects.requireNonNull(seen);
        }

        public int gracePeriodDays() {
            return Objects.requireNonNull(graceDays);
        }

        public int daysAtAStop() {
            return Objects.requireNonNull(stopDays);
        }
    }

    /// The timing of surveys, and the thresholds for their results.
    ///
    /// @param samplePercent the share of residents near a new outlet who are sampled
    public record SurveyRules(
            int askAfterDays,
            int openDays,
            int answersAtLeast,
            int satisfiedPercent,
            @Nullable Integer samplePercent) {

        public int sample() {
            return samplePercent == null ? SAMPLE_PERCENT : samplePercent;
        }
    }

    /// The city's targets other than grades. A null value sets no target.
    ///
    /// @param unknownPercent a circle has no grade while the coverage of a larger share of its people is unknown;
    ///     default 10
    /// @param categories the categories that every circle should have, whatever its grade
    public record Targets(
            @Nullable Integer reachedPercent,
            @Nullable Integer chainPercent,
            @Nullable Integer squareMetresPer100Households,
            @Nullable Double peoplePerHousehold,
            @Nullable Integer unknownPercent,
            @Nullable List<String> categories) {

        public Targets {
            unknownPercent = unknownPercent == null ? Integer.valueOf(MAX_UNKNOWN_PERCENT) : unknownPercent;
        }
    }

    public int maxUnknownPercent() {
        Integer configuredPercent = targets == null ? null : targets.unknownPercent();
        return configuredPercent == null ? MAX_UNKNOWN_PERCENT : configuredPercent;
    }

    public long households(long people) {
        Double size = targets == null ? null : targets.peoplePerHousehold();
        return Math.round(people / (size == null ? PEOPLE_PER_HOUSEHOLD : size));
    }

    public record Area(double south, double west, double north, double east) {}

    /// A document on which the rules are based.
    public record Source(String title, @Nullable String url) {}

    public Optional<Category> find(String code) {
        return categories.stream().filter(one -> one.code().equals(code)).findAny();
    }

    public List<Category> gradedCategories() {
        return categories.stream().filter(Category::countsTowardsGrades).toList();
    }

    /// Whether the rulebook has this category and leaves it out of grades.
    public boolean isUngraded(String code) {
        return find(code).filter(category -> !category.countsTowardsGrades()).isPresent();
    }

    /// Returns a copy in which exactly the matching categories are ungraded.
    Rules withUngraded(Predicate<Category> isUngraded) {
        List<Category> marked = categories.stream()
                .map(category -> category.withGraded(!isUngraded.test(category)))
                .toList();
        return new Rules(name, marked, grades, walking, liveness, surveys, ordersShare, area, targets, sources);
    }

    /// Returns a copy in which categories that omit `graded` keep their former setting, so that a client that does
    /// not know the field changes no grade.
    Rules keepingGraded(Rules former) {
        return withUngraded(category ->
                category.graded() == null ? former.isUngraded(category.code()) : !category.countsTowardsGrades());
    }

    /// Returns the categories of a store, facility or recycling point.
    ///
    /// @param providers its type and capabilities
    public List<String> providedBy(List<String> providers) {
        return providers.stream()
                .flatMap(provider -> categories.stream()
                        .filter(category -> category.providedBy().contains(provider))
                        .map(Category::code))
                .distinct()
                .toList();
    }

    /// Returns the first category that a type or capability provides.
    ///
    /// @param provider such as `medicine`
    public Optional<Category> providedBy(String provider) {
        return categories.stream()
                .filter(one -> one.providedBy().contains(provider))
                .findFirst();
    }

    /// Returns the names that registers use for each category, in rulebook order.
    public Map<String, List<String>> aliasesByCategory() {
        Map<String, List<String>> aliases = new LinkedHashMap<>();
        categories.forEach(category -> aliases.put(category.code(), category.aliases()));
        return aliases;
    }

    /// A way in which rules can be inconsistent.
    public enum Mistake {
        CATEGORY_TWICE("categories"),
        GRADE_TWICE("grades"),
        /// A grade requires more categories than the rulebook has.
        GRADE_TOO_HIGH("grades"),
        /// A grade requires fewer categories than the grade below it.
        GRADES_OUT_OF_ORDER("grades"),
        TARGET_UNKNOWN("targets.categories"),
        DOUBTFUL_BEFORE_CHECKED("liveness.checkFrom"),
        AREA_REVERSED("area");

        private final String field;

        Mistake(String field) {
            this.field = field;
        }

        public String field() {
            return field;
        }
    }

    /// Returns the first inconsistency, if there is one.
    public Optional<Mistake> findMistake() {
        return Arrays.stream(Mistake.values()).filter(this::has).findFirst();
    }

    private boolean has(Mistake mistake) {
        return switch (mistake) {
            case CATEGORY_TWICE -> !areCodesUnique(categories, Category::code);
            case GRADE_TWICE -> !areCodesUnique(grades, Grade::code);
            case GRADE_TOO_HIGH ->
                grades.stream()
                        .anyMatch(grade -> grade.basicAtLeast() > count(Tier.BASIC)
                                || grade.qualityAtLeast() > count(Tier.QUALITY));
            case GRADES_OUT_OF_ORDER ->
                IntStream.range(1, grades.size())
                        .anyMatch(i ->
                                grades.get(i).basicAtLeast() < grades.get(i - 1).basicAtLeast()
                                        || grades.get(i).qualityAtLeast()
                                                < grades.get(i - 1).qualityAtLeast());
            case TARGET_UNKNOWN -> !areTargetsKnown();
            case DOUBTFUL_BEFORE_CHECKED -> liveness.checkFrom() > liveness.aliveFrom();
            case AREA_REVERSED -> area != null && (area.south() > area.north() || area.west() > area.east());
        };
    }

    private long count(Tier tier) {
        return gradedCategories().stream()
                .filter(category -> category.tier() == tier)
                .count();
    }

    private boolean areTargetsKnown() {
        List<String> codes = targets == null ? null : targets.categories();
        return codes == null || codes.stream().allMatch(code -> find(code).isPresent() && !isUngraded(code));
    }

    private static <T> boolean areCodesUnique(List<T> all, Function<T, String> code) {
        return all.stream().map(code).distinct().count() == all.size();
    }
}
