package io.yike.city.sites;

import static io.yike.kit.wire.WireValues.constant;

import io.yike.city.imports.PlaceImports;
import io.yike.city.register.IdleSpaces;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules.Category;
import io.yike.city.sites.ImportSpaces.Imported;
import io.yike.city.sites.Spaces.Space;
import io.yike.city.sites.StudySites.Candidates;
import io.yike.city.sites.StudySites.Study;
import io.yike.city.sites.StudySites.StudyRequest;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.wire.Places;
import io.yike.city.wire.Refusals;
import io.yike.contracts.city.api.SitesApi;
import io.yike.contracts.city.model.NewSpaceJson;
import io.yike.contracts.city.model.SiteAimJson;
import io.yike.contracts.city.model.SiteQuestionJson;
import io.yike.contracts.city.model.SiteStudyJson;
import io.yike.contracts.city.model.SpaceImportJson;
import io.yike.contracts.city.model.SpaceJson;
import io.yike.contracts.city.model.SpaceListJson;
import io.yike.kit.compute.LongComputation;
import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListImports;
import io.yike.tables.wire.TableReadings;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for idle spaces and site studies.
@RestController
class SitesController implements SitesApi {

    private static final LongComputation STUDIES = new LongComputation("site-study");

    private static final int MAX_LISTED_LINES = 1_000;
    private static final int MAX_LISTED_CATEGORIES = 100;

    private final Spaces spaces;
    private final ImportSpaces importSpaces;
    private final PlaceImports placeImports;
    private final ListImports lists;
    private final StudySites studySites;
    private final Rulebooks rulebooks;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Studies studies;
    private final Ids ids;
    private final Clock clock;

    SitesController(
            Spaces spaces,
            ImportSpaces importSpaces,
            PlaceImports placeImports,
            ListImports lists,
            StudySites studySites,
            Rulebooks rulebooks,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Studies studies,
            Ids ids,
            Clock clock) {
        this.spaces = spaces;
        this.importSpaces = importSpaces;
        this.placeImports = placeImports;
        this.lists = lists;
        this.studySites = studySites;
        this.rulebooks = rulebooks;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.studies = studies;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<SpaceListJson> listSpaces() {
        currentCaller.get().require(Role.OPERATOR);
        var listed = spaces.list();
        return ResponseEntity.ok(new SpaceListJson(listed.map(SitesController::json)).truncated(listed.truncated()));
    }

    @Override
    public ResponseEntity<SpaceJson> addSpace(String idempotencyKey, NewSpaceJson body) {
        currentCaller.get().require(Role.OPERATOR);
        return idempotency.once("addSpace", idempotencyKey, body, SpaceJson.class, () -> {
            List<String> categories = body.getCategories() == null ? List.of() : body.getCategories();
            if (!categories.stream()
                    .allMatch(code -> rulebooks.rules().find(code).isPresent())) {
                throw Refusals.unknownCategory("categories");
            }
            Space space = new Space(
                    ids.next(),
                    Stripped.text(body.getName(), "name"),
                    Places.coordinate(body.getPoint()),
                    body.getSquareMetres(),
                    categories,
                    null);
            spaces.add(space, clock.instant());
            return ResponseEntity.status(HttpStatus.CREATED).body(json(space));
        });
    }

    @Override
    public ResponseEntity<SpaceImportJson> importSpaces(
            String idempotencyKey,
            Resource body,
            @Nullable String datum,
            Boolean trial,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String rows,
            @Nullable String coordinates,
            @Nullable String partial,
            @Nullable String existing) {
        return placeImports.once(
                "importSpaces",
                idempotencyKey,
                body,
                SpaceImportJson.class,
                upload -> lists.run(IdleSpaces.LAYOUT, "spaces", upload, this::save));
    }

    private ResponseEntity<SpaceImportJson> save(ListFile file, EarlierImports earlier) throws IOException {
        IdleSpaces listed = IdleSpaces.read(file, placeImports.surroundings(), placeImports.kinds());
        Imported imported = importSpaces.save(listed.spaces(), file, earlier);
        return ResponseEntity.status(HttpStatus.CREATED)
                .body(new SpaceImportJson(
                                imported.added(),
                                imported.known(),
                                listed.unplaced().stream()
                                        .limit(MAX_LISTED_LINES)
                                        .toList())
                        .changed(imported.changed())
                        .unknownCategories(listed.unknownKinds().stream()
                                .limit(MAX_LISTED_CATEGORIES)
                                .toList())
                        .reading(TableReadings.json(file.table().reading()))
                        .questions(TableReadings.json(file.questions().list())));
    }

    @Override
    public ResponseEntity<Void> removeSpace(UUID spaceId) {
        currentCaller.get().require(Role.OPERATOR);
        if (!spaces.remove(spaceId, clock.instant())) {
            throw Refusals.notFound();
        }
        return ResponseEntity.noContent().build();
    }

    /// Returns the locations of the projects that will serve a category.
    private List<Coordinate> planned(Category category) {
        return Stream.concat(Stream.of(category.code()), category.alsoServedBy().stream())
                .flatMap(code -> spaces.listPlanned(code).stream())
                .toList();
    }

    @Override
    public ResponseEntity<SiteStudyJson> studySites(String idempotencyKey, SiteQuestionJson body) {
        currentCaller.get().require(Role.OPERATOR);
        return STUDIES.run(() -> idempotency.once("studySites", idempotencyKey, body, SiteStudyJson.class, () -> {
            Category category =
                    rulebooks.rules().find(body.getCategory()).orElseThrow(() -> Refusals.unknownCategory("category"));
            List<UUID> requestedSpaceIds = body.getSpaces() == null ? List.of() : body.getSpaces();
            List<Space> candidateSpaces = spaces.listAll().stream()
                    .filter(space -> space.isAvailableFor(category.code())
                            && (requestedSpaceIds.isEmpty() || requestedSpaceIds.contains(space.id())))
                    .toList();
            StudyRequest request = new StudyRequest(
                    category,
                    body.getCount(),
                    body.getMinutes(),
                    body.getPace() == null
                            ? Pace.USUAL
                            : constant(Pace.class, body.getPace().getValue()),
                    candidateSpaces,
                    Boolean.FALSE.equals(body.getCountsProjects()) ? List.of() : planned(category),
                    body.getOrdersShare(),
                    body.getAim() == SiteAimJson.WALK,
                    Boolean.TRUE.equals(body.getByHome()),
                    body.getCandidates() == null
                            ? Candidates.SPACES
                            : constant(Candidates.class, body.getCandidates().getValue()),
                    Places.coordinateOrNull(body.getGap()),
                    body.getDistrict());
            Study study = studySites
                    .study(request)
                    .orElseThrow(
                            () -> Refusals.unprocessable("no_space", "No vacant space suits this category", "spaces"));
            if (study.layers().people() == 0) {
                throw Refusals.unprocessable("people_unknown", "No population data has been imported", "category");
            }
            Instant now = clock.instant();
            SiteStudyJson answer = StudyAnswers.json(ids.next(), request, study, now);
            studies.add(answer, now);
            return ResponseEntity.created(URI.create("/v1/site-studies/" + answer.getStudyId()))
                    .body(answer);
        }));
    }

    @Override
    public ResponseEntity<SiteStudyJson> getSiteStudy(UUID studyId) {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(studies.find(studyId).orElseThrow(Refusals::notFound));
    }

    private static SpaceJson json(Space space) {
        return new SpaceJson()
                .spaceId(space.id())
                .name(space.name())
                .point(Places.point(space.point()))
                .squareMetres(space.squareMetres())
                .categories(space.categories())
                .projectId(space.projectId());
    }
}
