package io.yike.city.circles;

import io.yike.city.circles.Circles.Circle;
import io.yike.city.circles.Circles.Figures;
import io.yike.city.circles.Circles.Page;
import io.yike.city.circles.Circles.Present;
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
import io.yike.city.walking.Population.Home;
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
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/// Looks what each circle has, and adds a version to its page whenever that is another than before.
@Service
class GradeCircles {

    private final Circles circles;
    private final CityMap cityMap;
    private final Outbox outbox;
    private final TransactionTemplate transactions;
    private final Ids ids;
    private final Clock clock;
    private volatile String graded = "";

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
        return Deadlines.every(Duration.ofSeconds(5), "grade-circles", _ -> grade.gradeIfChanged());
    }

    void gradeIfChanged() {
        Layers layers = cityMap.layers(Pace.USUAL, null);
        if (!layers.mark().equals(graded)) {
            gradeAll(layers);
            graded = layers.mark();
        }
    }

    /// Draws a circle, and grades it at once.
    Version draw(Circle circle) {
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
                layers.ground(), layers.homes().stream().map(Home::middle).toList());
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

    /// What somebody in the middle of it reaches within its minutes, and who lives there.
    private static Page page(Circle circle, Layers layers, Catchments homes) {
        Rules rules = layers.rulebook().rules();
        int metres = layers.pace().metresIn(circle.minutes(), rules);
        Map<UUID, Outlet> all = new HashMap<>();
        layers.living()
                .around(circle.point(), metres)
                .forEach(near -> all.put(near.spot().outlet().id(), near.spot().outlet()));
        all.values().removeIf(outlet -> outlet.profile().categories().stream().allMatch(rules::isUngraded));
        Map<String, Integer> outlets = new HashMap<>();
        all.values()
                .forEach(outlet -> Set.copyOf(outlet.profile().categories())
                        .forEach(category -> outlets.merge(category, 1, Integer::sum)));
        List<Present> present = rules.gradedCategories().stream()
                .map(category ->
                        new Present(category.code(), category.tier(), outlets.getOrDefault(category.code(), 0)))
                .toList();
        int[] gradedLayers =
                rules.gradedCategories().stream().mapToInt(layers::layer).toArray();
        long people = 0;
        long unknown = 0;
        for (int home : homes.around(circle.point(), metres).points()) {
            long some = layers.homes().get(home).people();
            people += some;
            boolean isUnknown = IntStream.of(gradedLayers)
                    .anyMatch(layer -> layers.walk(home, layer).verdict() == Verdict.UNKNOWN);
            unknown += isUnknown ? some : 0;
        }
        int unknownPercent = people == 0 ? 0 : (int) Math.ceil(100.0 * unknown / people);
        Figures figures = Figures.of(rules.households(people), all.values());
        Page ungraded = new Page(layers.rulebook().version(), null, present, people, unknownPercent, figures);
        return unknownPercent > rules.mostUnknownPercent()
                ? ungraded
                : new Page(
                        ungraded.rulebookVersion(), grade(ungraded, rules), present, people, unknownPercent, figures);
    }

    private static @Nullable String grade(Page page, Rules rules) {
        return rules.grades().stream()
                .filter(grade -> page.present(Tier.BASIC) >= grade.basicAtLeast()
                        && page.present(Tier.QUALITY) >= grade.qualityAtLeast())
                .reduce((_, higher) -> higher)
                .map(Grade::code)
                .orElse(null);
    }
}
