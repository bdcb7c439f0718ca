package io.yike.city.circles;

import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.circles.Circles.CategoryCount;
import io.yike.city.circles.Circles.Circle;
import io.yike.city.circles.Circles.Figures;
import io.yike.city.circles.Circles.HistoryEntry;
import io.yike.city.circles.Circles.Page;
import io.yike.city.circles.Circles.Version;
import io.yike.city.projects.Satisfaction;
import io.yike.city.projects.Surveys;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.BilingualText;
import io.yike.city.rules.Rules.Tier;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.wire.Places;
import io.yike.city.wire.Refusals;
import io.yike.contracts.city.api.CirclesApi;
import io.yike.contracts.city.model.CircleCategoryJson;
import io.yike.contracts.city.model.CircleEditJson;
import io.yike.contracts.city.model.CircleJson;
import io.yike.contracts.city.model.CircleListJson;
import io.yike.contracts.city.model.CircleVersionJson;
import io.yike.contracts.city.model.SatisfactionJson;
import io.yike.contracts.city.model.TierJson;
import io.yike.contracts.city.model.WordsJson;
import io.yike.csv.Csv;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Serves the circles' public pages as JSON and CSV, and lets an operator define a circle.
@RestController
class CirclesController implements CirclesApi {

    private final Circles circles;
    private final GradeCircles gradeCircles;
    private final Surveys surveys;
    private final Rulebooks rulebooks;
    private final CurrentCaller currentCaller;

    CirclesController(
            Circles circles,
            GradeCircles gradeCircles,
            Surveys surveys,
            Rulebooks rulebooks,
            CurrentCaller currentCaller) {
        this.circles = circles;
        this.gradeCircles = gradeCircles;
        this.surveys = surveys;
        this.rulebooks = rulebooks;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<CircleListJson> listCircles() {
        List<Version> latest = circles.list();
        return ResponseEntity.ok(new CircleListJson(json(latest, histories(latest), null)));
    }

    @Override
    public ResponseEntity<CircleJson> getCircle(String circleId, @Nullable Integer version) {
        return ResponseEntity.ok(json(find(circleId, version)));
    }

    private Version find(String circleId, @Nullable Integer version) {
        return (version == null ? circles.find(circleId) : circles.find(circleId, version))
                .orElseThrow(Refusals::notFound);
    }

    @Override
    public ResponseEntity<CircleJson> putCircle(String circleId, CircleEditJson edit) {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(json(gradeCircles.define(new Circle(
                circleId,
                new BilingualText(edit.getName().getZh(), edit.getName().getEn()),
                Places.coordinate(edit.getPoint()),
                edit.getMinutes()))));
    }

    /// Returns the circle's categories as CSV (RFC 4180).
    @Override
    public ResponseEntity<String> getCircleTable(String circleId, @Nullable Integer version) {
        Rules rules = rulebooks.rules();
        return ResponseEntity.ok(find(circleId, version).page().categories().stream()
                .map(categoryCount -> row(categoryCount, rules))
                .collect(Collectors.joining("", Csv.row("category", "名称", "name", "tier", "outlets"), "")));
    }

    private static String row(CategoryCount categoryCount, Rules rules) {
        BilingualText name = rules.find(categoryCount.category())
                .map(Rules.Category::name)
                .orElse(new BilingualText(categoryCount.category(), categoryCount.category()));
        return Csv.row(
                categoryCount.category(),
                name.zh(),
                name.en(),
                wireValue(categoryCount.tier()),
                categoryCount.outlets());
    }

    private Map<String, List<HistoryEntry>> histories(List<Version> versions) {
        return circles.histories(
                versions.stream().map(version -> version.circle().id()).toList());
    }

    private CircleJson json(Version version) {
        Map<String, List<HistoryEntry>> histories = histories(List.of(version));
        Instant until = histories.getOrDefault(version.circle().id(), List.of()).stream()
                .filter(entry -> entry.number() == version.number() + 1)
                .findFirst()
                .map(HistoryEntry::at)
                .orElse(null);
        return json(List.of(version), histories, until).getFirst();
    }

    /// Converts versions of different circles.
    ///
    /// @param until when they were replaced; null for the latest
    private List<CircleJson> json(
            List<Version> versions, Map<String, List<HistoryEntry>> histories, @Nullable Instant until) {
        Rules rules = rulebooks.rules();
        Map<String, Satisfaction> satisfactions = surveys.ofCircles(
                versions.stream()
                        .map(Version::circle)
                        .map(circle -> new Surveys.Area(
                                circle.id(), circle.point(), Pace.USUAL.metresIn(circle.minutes(), rules)))
                        .toList(),
                until);
        return versions.stream()
                .map(version -> json(
                                version, histories.getOrDefault(version.circle().id(), List.of()))
                        .satisfaction(satisfaction(Objects.requireNonNull(
                                satisfactions.get(version.circle().id())))))
                .toList();
    }

    private static CircleJson json(Version version, List<HistoryEntry> versions) {
        Circle circle = version.circle();
        Page page = version.page();
        Figures figures = page.figures();
        return new CircleJson()
                .households(figures == null ? null : figures.households())
                .chainPercent(figures == null ? null : figures.chainPercent())
                .squareMetresPer100Households(figures == null ? null : figures.squareMetresPer100Households())
                .circleId(circle.id())
                .name(new WordsJson(circle.name().zh(), circle.name().en()))
                .point(Places.point(circle.point()))
                .minutes(circle.minutes())
                .version(version.number())
                .at(time(version.at()))
                .rulebookVersion(page.rulebookVersion())
                .grade(page.grade())
                .basicPresent(page.countPresent(Tier.BASIC))
                .basicOf(page.countCategories(Tier.BASIC))
                .qualityPresent(page.countPresent(Tier.QUALITY))
                .qualityOf(page.countCategories(Tier.QUALITY))
                .people((int) page.people())
                .isPopulationEstimated(page.isPopulationEstimated())
                .unknownPercent(page.unknownPercent())
                .categories(page.categories().stream()
                        .map(one -> new CircleCategoryJson(
                                one.category(), TierJson.fromValue(wireValue(one.tier())), one.outlets()))
                        .toList())
                .versions(versions.stream()
                        .map(entry -> new CircleVersionJson(entry.number(), time(entry.at()))
                                .grade(entry.grade())
                                .isPopulationEstimated(entry.isPopulationEstimated() ? true : null))
                        .toList());
    }

    private static @Nullable SatisfactionJson satisfaction(Satisfaction satisfaction) {
        return satisfaction.answers() == 0
                ? null
                : new SatisfactionJson(satisfaction.answers())
                        .satisfiedPercent(satisfaction.percent())
                        .from(satisfaction.lowerBound())
                        .to(satisfaction.upperBound());
    }
}
