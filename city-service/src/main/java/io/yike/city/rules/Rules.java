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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a city asks of its neighbourhoods. Written and read as it stands in the contract.
///
/// @param grades from the lowest to the highest
/// @param ordersShare of the weight in site studies, what cases have; the rest is of the people
/// @param area of the city; null: a register may name any place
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

    /// In an ordinary household, by the census of 2020.
    private static final double IN_A_HOUSEHOLD = 2.62;

    private static final int SAMPLE_PERCENT = 20;

    private static final int MOST_UNKNOWN = 10;

    /// The contract's limit.
    private static final int MOST_CATEGORIES = 200;

    public Rules {
        categories = List.copyOf(categories);
        grades = List.copyOf(grades);
        sources = List.copyOf(sources);
    }

    /// The same in both languages.
    public record Words(String zh, String en) {}

    public enum Tier {
        @JsonProperty("basic")
        BASIC,
        @JsonProperty("quality")
        QUALITY
    }

    /// A kind of outlet.
    ///
    /// @param minutes how far it may be, on foot
    /// @param providedBy what on the platform is of this category by itself
    /// @param aliases what registers call it
    /// @param graded false if circles and their grades ignore it; null means true
    public record Category(
            String code,
            Words name,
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

        Category withGraded(boolean counts) {
            return new Category(code, name, tier, minutes, providedBy, aliases, source, counts ? null : Boolean.FALSE);
        }
    }

    /// What a circle must have for it.
    public record Grade(String code, Words name, int basicAtLeast, int qualityAtLeast) {}

    public record Walking(double metresPerSecond, double elderMetresPerSecond) {}

    /// When an outlet counts as being there.
    ///
    /// @param registered how much a register's word counts, and the outlet's own; an order counts 1
    /// @param seen the same of one resident's
    /// @param graceDays nobody doubts a closed one for so long after the day on which it wanted to be back
    /// @param stopDays a week on which one that moves must stand somewhere to be an outlet there
    public record Liveness(
            int halfLifeDays,
            double aliveFrom,
            double checkFrom,
            @Nullable Double registered,
            @Nullable Double seen,
            @Nullable Integer graceDays,
            @Nullable Integer stopDays) {

        /// Rules of an earlier release do not say all of it.
        public Liveness {
            registered = registered == null ? Double.valueOf(0.7) : registered;
            seen = seen == null ? Double.valueOf(0.6) : seen;
            graceDays = graceDays == null ? Integer.valueOf(14) : graceDays;
            stopDays = stopDays == null ? Integer.valueOf(2) : stopDays;
        }

        public double word() {
            return Objects.requireNonNull(registered);
        }

        public double sight() {
            return Objects.requireNonNull(seen);
        }

        public int grace() {
            return Objects.requireNonNull(graceDays);
        }

        public int daysAtAStop() {
            return Objects.requireNonNull(stopDays);
        }
    }

    /// When people are asked, and which answers count.
    ///
    /// @param samplePercent of those who live in reach of what opened, so many are asked by lot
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

    /// What is asked beside the outlets of circles; where one is null, nothing is.
    ///
    /// @param unknownPercent while of more people nobody knows what they reach, a circle has no grade; null: 10
    /// @param categories that every circle should have, whatever its grade
    public record Targets(
            @Nullable Integer reachedPercent,
            @Nullable Integer chainPercent,
            @Nullable Integer squareMetresPer100Households,
            @Nullable Double peoplePerHousehold,
            @Nullable Integer unknownPercent,
            @Nullable List<String> categories) {

        public Targets {
            unknownPercent = unknownPercent == null ? Integer.valueOf(MOST_UNKNOWN) : unknownPercent;
        }
    }

    public int mostUnknownPercent() {
        Integer most = targets == null ? null : targets.unknownPercent();
        return most == null ? MOST_UNKNOWN : most;
    }

    public long households(long people) {
        Double size = targets == null ? null : targets.peoplePerHousehold();
        return Math.round(people / (size == null ? IN_A_HOUSEHOLD : size));
    }

    public record Area(double south, double west, double north, double east) {}

    /// Where a rule comes from.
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
        return withCategories(categories.stream().map(category -> category.withGraded(!isUngraded.test(category))));
    }

    /// Returns a copy in which categories that omit `graded` keep their former setting, so that a client that does
    /// not know the field changes no grade.
    Rules keepingGraded(Rules former) {
        return withUngraded(category ->
                category.graded() == null ? former.isUngraded(category.code()) : !category.countsTowardsGrades());
    }

    /// Returns a copy that also has the ungraded categories of `standard`. They come last, so the city's own
    /// aliases win.
    Rules withUngradedOf(Rules standard) {
        Stream<Category> missing = standard.categories.stream()
                .filter(category ->
                        !category.countsTowardsGrades() && find(category.code()).isEmpty());
        return withCategories(Stream.concat(categories.stream(), missing).limit(MOST_CATEGORIES));
    }

    private Rules withCategories(Stream<Category> others) {
        return new Rules(
                name, others.toList(), grades, walking, liveness, surveys, ordersShare, area, targets, sources);
    }

    /// The categories that something of the platform is of by itself.
    ///
    /// @param providers what it is, and what it has
    public List<String> providedBy(List<String> providers) {
        return providers.stream()
                .flatMap(provider -> categories.stream()
                        .filter(category -> category.providedBy().contains(provider))
                        .map(Category::code))
                .distinct()
                .toList();
    }

    /// The category that something of the platform belongs to.
    ///
    /// @param provider such as `medicine`
    public Optional<Category> providedBy(String provider) {
        return categories.stream()
                .filter(one -> one.providedBy().contains(provider))
                .findFirst();
    }

    /// The words that registers have for each category, in the order of the rules.
    public Map<String, List<String>> aliasesByCategory() {
        Map<String, List<String>> aliases = new LinkedHashMap<>();
        categories.forEach(category -> aliases.put(category.code(), category.aliases()));
        return aliases;
    }

    /// How rules can contradict each other.
    public enum Mistake {
        CATEGORY_TWICE("categories"),
        GRADE_TWICE("grades"),
        /// Of more categories than there are.
        GRADE_TOO_HIGH("grades"),
        /// It asks for less than the one before.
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

    /// The first mistake; empty where there is none.
    public Optional<Mistake> findMistake() {
        return Arrays.stream(Mistake.values()).filter(this::isMade).findFirst();
    }

    private boolean isMade(Mistake mistake) {
        return switch (mistake) {
            case CATEGORY_TWICE -> !isEachOnce(categories, Category::code);
            case GRADE_TWICE -> !isEachOnce(grades, Grade::code);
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

    private static <T> boolean isEachOnce(List<T> all, Function<T, String> code) {
        return all.stream().map(code).distinct().count() == all.size();
    }
}
