package io.yike.city.circles;

import io.yike.city.circles.Circles.CategoryCount;
import io.yike.city.circles.Circles.Circle;
import io.yike.city.circles.Circles.Figures;
import io.yike.city.circles.Circles.Page;
import io.yike.city.circles.Circles.Version;
import io.yike.city.outlets.Outlet;
import io.yike.city.reach.Catchments;
import io.yike.city.reach.Walk.Verdict;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Grade;
import io.yike.city.rules.Rules.Tier;
import io.yike.city.walking.CityMap;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.walking.Population.PopulatedCell;
import io.yike.contracts.event.CircleGraded;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/// Computes each circle's outlets and grade, and stores a new version of its page when they have changed.
@Service
class GradeCircles {

    private final Circles circles;
    private final CityMap cityMap;
    private final Outbox outbox;
    private final TransactionTemplate transactions;
    private final Ids ids;
    private final Clock clock;
    private volatile String gradedCacheKey = "";

    GradeCircles(
            Circles circles, CityMap cityMap, Outbox outbox, TransactionTemplate transactions, Ids ids, Clock clock) {
        this.circles = circles;
        this.cityMap = cityMap;
        this.outbox = outbox;
        this.transactions = transactions;
        this.ids = ids;
        this.clock = clock;
    }

    @Bean
    static Recurring gradeChangedCircles(GradeCircles grade) {
        return Deadlines.every(Duration.ofSeconds(5), "grade-circles", _ -> grade.gradeIfChanged())
                .onlyAfterChanges();
    }

    void gradeIfChanged() {
        Layers layers = cityMap.layers(Pace.USUAL, null);
        if (!layers.cacheKey().equals(gradedCacheKey)) {
            gradeAll(layers);
            gradedCacheKey = layers.cacheKey();
        }
    }

    /// Creates or updates a circle, and grades it immediately.
    Version define(Circle circle) {
        Layers layers = cityMap.layers(Pace.USUAL, null);
        Catchments homes = homes(layers);
        transactions.executeWithoutResult(_ -> {
            circles.put(circle);
            circles.lockAll().stream()
                    .filter(one -> one.id().equals(circle.id()))
                    .forEach(one -> grade(one, layers, homes));
        });
        return circles.find(circle.id()).orElseThrow();
    }

    private void gradeAll(Layers layers) {
        Catchments homes = homes(layers);
        transactions.executeWithoutResult(_ -> circles.lockAll().forEach(circle -> grade(circle, layers, homes)));
    }

    private static Catchments homes(Layers layers) {
        return Catchments.of(
                layers.walkModel(),
                layers.homes().stream().map(PopulatedCell::centroid).toList());
    }

    private void grade(Circle circle, Layers layers, Catchments homes) {
        Page page = page(circle, layers, homes);
        Version last = circles.find(circle.id()).orElse(null);
        if (last != null && last.page().equals(page)) {
            return;
        }
        Instant now = clock.instant();
        Version next = new Version(circle, last == null ? 1 : last.number() + 1, page, now);
        circles.add(next);
        UUID gradingId = ids.next();
        outbox.append(new OutgoingEvent(
                CircleGraded.TYPE,
                gradingId.toString(),
                1,
                new CircleGraded(gradingId, circle.id(), next.number(), page.grade(), now)));
    }

    /// Computes the page from the outlets and people within the circle's walking time of its centre.
    private static Page page(Circle circle, Layers layers, Catchments homes) {
        Rules rules = layers.rulebook().rules();
        int metres = layers.pace().metresIn(circle.minutes(), rules);
        Map<UUID, Outlet> outletsById = new HashMap<>();
        layers.activeOutlets()
                .around(circle.point(), metres)
                .forEach(near -> outletsById.put(
                        near.location().outlet().id(), near.location().outlet()));
        outletsById
                .values()
                .removeIf(outlet -> outlet.profile().categories().stream().allMatch(rules::isUngraded));
        List<CategoryCount> categoryCounts = rules.gradedCategories().stream()
                .map(category -> new CategoryCount(category.code(), category.tier(), (int) outletsById.values().stream()
                        .filter(outlet ->
                                category.servedByAnyOf(outlet.profile().categories()))
                        .count()))
                .toList();
        int[] gradedLayers =
                rules.gradedCategories().stream().mapToInt(layers::layer).toArray();
        long people = 0;
        long unknownPeople = 0;
        for (int home : homes.around(circle.point(), metres).points()) {
            long cellPeople = layers.homes().get(home).people();
            people += cellPeople;
            boolean isUnknown = IntStream.of(gradedLayers)
                    .anyMatch(layer -> layers.walk(home, layer).verdict() == Verdict.UNKNOWN);
            unknownPeople += isUnknown ? cellPeople : 0;
        }
        int unknownPercent = people == 0 ? 0 : (int) Math.ceil(100.0 * unknownPeople / people);
        Figures figures = Figures.of(rules.households(people), outletsById.values());
        Boolean isEstimated = layers.isPopulationEstimated() ? true : null;
        Page ungraded = new Page(
                layers.rulebook().version(), null, categoryCounts, people, unknownPercent, figures, isEstimated);
        return unknownPercent > rules.maxUnknownPercent()
                ? ungraded
                : new Page(
                        ungraded.rulebookVersion(),
                        grade(ungraded, rules),
                        categoryCounts,
                        people,
                        unknownPercent,
                        figures,
                        isEstimated);
    }

    private static @Nullable String grade(Page page, Rules rules) {
        return rules.grades().stream()
                .filter(grade -> page.countPresent(Tier.BASIC) >= grade.basicAtLeast()
                        && page.countPresent(Tier.QUALITY) >= grade.qualityAtLeast())
                .reduce((_, higher) -> higher)
                .map(Grade::code)
                .orElse(null);
    }
}
