package io.yike.city.outlets;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.constantOrNull;
import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.CitySettings;
import io.yike.city.outlets.FindOutlets.Nearby;
import io.yike.city.outlets.Outlet.Profile;
import io.yike.city.outlets.Sources.Statement;
import io.yike.city.outlets.SplitOutlet.SplitResult;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Liveness;
import io.yike.city.wire.Hours;
import io.yike.city.wire.Places;
import io.yike.city.wire.Refusals;
import io.yike.contracts.city.api.OutletsApi;
import io.yike.contracts.city.model.OutletEditJson;
import io.yike.contracts.city.model.OutletJson;
import io.yike.contracts.city.model.OutletPageJson;
import io.yike.contracts.city.model.OutletSplitJson;
import io.yike.contracts.city.model.OutletStateJson;
import io.yike.contracts.city.model.OutletStatementJson;
import io.yike.contracts.city.model.OutletStopJson;
import io.yike.contracts.city.model.SightingJson;
import io.yike.contracts.city.model.SignJson;
import io.yike.contracts.city.model.SignKindJson;
import io.yike.contracts.city.model.SourceKindJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.TakenAsSent;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.travel.Coordinate;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The HTTP API for outlets. Reading needs no token.
@RestController
class OutletsController implements OutletsApi {

    private static final String STATION = "courier_station";

    private final Outlets outlets;
    private final Sources sources;
    private final FindOutlets findOutlets;
    private final MaintainOutlets maintainOutlets;
    private final SplitOutlet splitOutlet;
    private final Rulebooks rulebooks;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final CitySettings settings;
    private final JsonMapper json;
    private final Clock clock;

    OutletsController(
            Outlets outlets,
            Sources sources,
            FindOutlets findOutlets,
            MaintainOutlets maintainOutlets,
            SplitOutlet splitOutlet,
            Rulebooks rulebooks,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            CitySettings settings,
            JsonMapper json,
            Clock clock) {
        this.outlets = outlets;
        this.sources = sources;
        this.findOutlets = findOutlets;
        this.maintainOutlets = maintainOutlets;
        this.splitOutlet = splitOutlet;
        this.rulebooks = rulebooks;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.settings = settings;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<OutletPageJson> listOutlets(
            @Nullable Double lat,
            @Nullable Double lng,
            @Nullable String category,
            @Nullable String object,
            @Nullable String search,
            @Nullable OffsetDateTime openAt,
            @Nullable OutletStateJson state,
            @Nullable String cursor,
            Integer limit,
            @Nullable String q) {
        Rules rules = rulebooks.rules();
        if (category != null && rules.find(category).isEmpty()) {
            throw Refusals.unknownCategory("category");
        }
        Coordinate place = Places.coordinate(lat, lng);
        Instant at = WireValues.instantOrNull("openAt", openAt);
        OutletQuery query = new OutletQuery(
                category,
                object,
                search,
                at,
                constantOrNull(Outlet.State.class, state == null ? null : state.getValue()));
        if (place != null) {
            List<Nearby> near =
                    q == null ? findOutlets.near(place, query, limit) : findOutlets.matching(q, place, query, limit);
            Map<UUID, List<Sources.SourceKey>> sourcesByOutlet =
                    sourcesByOutlet(near.stream().map(Nearby::outlet).toList());
            return ResponseEntity.ok(new OutletPageJson(near.stream()
                    .map(one -> json(one.outlet(), sourcesByOutlet, at, rules.liveness())
                            .stop(one.stop() == null ? null : json(one.stop()))
                            .isOpen(one.isOpen())
                            .distanceMetres((int) Math.round(one.metres())))
                    .toList()));
        }
        if (object != null || q != null) {
            throw Refusals.malformed("lat", "required", "searching by object or by words requires a location");
        }
        Page<Outlet> page = Page.of(
                limit,
                fetchLimit -> outlets.list(query, clock.instant(), rules.liveness(), Page.after(cursor), fetchLimit),
                last -> new Cursor(last.addedAt(), last.id()));
        List<Outlet> pageOutlets =
                page.items().stream().filter(findOutlets.filter(query)).toList();
        Map<UUID, List<Sources.SourceKey>> sourcesByOutlet = sourcesByOutlet(pageOutlets);
        return ResponseEntity.ok(new OutletPageJson(pageOutlets.stream()
                        .map(one -> json(one, sourcesByOutlet, at, rules.liveness()))
                        .toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<OutletJson> getOutlet(UUID outletId) {
        return respond(ResponseEntity.ok(), outlets.find(outletId).orElseThrow(Refusals::notFound));
    }

    @Override
    public ResponseEntity<OutletJson> addOutlet(String idempotencyKey, OutletEditJson edit) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR, Role.RESIDENT, Role.COURIER);
        UUID reporterId = caller.has(Role.OPERATOR) ? null : Refusals.reporter(caller);
        return idempotency.once("addOutlet", idempotencyKey, edit, OutletJson.class, () -> {
            Profile profile = profile(edit, null);
            if (!mayReport(caller, profile, false)) {
                throw new ProblemException(Problem.forbidden());
            }
            Outlet outlet = reporterId == null
                    ? maintainOutlets.add(profile)
                    : maintainOutlets.report(
                            reporterId, profile, knownProfile -> mayReport(caller, knownProfile, true));
            return respond(ResponseEntity.created(URI.create("/v1/outlets/" + outlet.id())), outlet);
        });
    }

    @Override
    @TakenAsSent("secondAddress")
    public ResponseEntity<OutletJson> editOutlet(String ifMatch, UUID outletId, OutletEditJson edit) {
        currentCaller.get().require(Role.OPERATOR);
        Outlet outlet = outlets.find(outletId).orElseThrow(Refusals::notFound);
        if (!EntityTag.matches(ifMatch, outlet.version())) {
            throw Refusals.stale();
        }
        return respond(
                ResponseEntity.ok(),
                maintainOutlets
                        .edit(outletId, outlet.version(), profile(edit, outlet.profile()))
                        .orElseThrow(Refusals::stale));
    }

    @Override
    public ResponseEntity<OutletJson> splitOutlet(String idempotencyKey, UUID outletId, OutletSplitJson split) {
        currentCaller.get().require(Role.OPERATOR);
        String request = outletId + " " + split.getSourceId();
        return idempotency.once(
                "splitOutlet", idempotencyKey, request, OutletJson.class, () -> switch (splitOutlet.split(
                        outletId, split.getSourceId())) {
                    case SplitResult.Done(Outlet created) ->
                        respond(ResponseEntity.created(URI.create("/v1/outlets/" + created.id())), created);
                    case SplitResult.NoSuchOutlet() -> throw Refusals.notFound();
                    case SplitResult.NoSuchSource() ->
                        throw Refusals.unprocessable("source_unknown", "The outlet has no such source", "sourceId");
                    case SplitResult.OnlySource() ->
                        throw Refusals.conflict("only_source", "The outlet has no other source");
                });
    }

    @Override
    public ResponseEntity<OutletJson> reportSighting(UUID outletId, SightingJson sighting) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.COURIER, Role.OPERATOR);
        UUID reporterId = caller.has(Role.OPERATOR) ? null : Refusals.reporter(caller);
        Sightings.Seen seen = constant(Sightings.Seen.class, sighting.getSeen().getValue());
        Outlet outlet = outlets.find(outletId).orElseThrow(Refusals::notFound);
        if (!mayReport(caller, outlet.profile(), seen == Sightings.Seen.OPEN)) {
            throw new ProblemException(Problem.forbidden());
        }
        return respond(
                ResponseEntity.ok(),
                maintainOutlets
                        .recordSighting(
                                outletId,
                                reporterId,
                                seen,
                                sighting.getClosedUntil(),
                                sighting.getStop() == null ? null : Places.coordinate(sighting.getStop()))
                        .orElseThrow(Refusals::notFound));
    }

    /// Whether the caller may report on the outlet. A courier may report only on courier stations, and may only
    /// confirm a station that is also a shop.
    private static boolean mayReport(Caller caller, Profile outlet, boolean onlyConfirms) {
        List<String> categories = outlet.categories();
        return caller.has(Role.OPERATOR)
                || caller.has(Role.RESIDENT)
                || (categories.contains(STATION) && (onlyConfirms || categories.size() == 1));
    }

    private Profile profile(OutletEditJson edit, @Nullable Profile current) {
        List<String> categories = edit.getCategories();
        for (int i = 0; i < categories.size(); i++) {
            if (rulebooks.rules().find(categories.get(i)).isEmpty()) {
                throw Refusals.unknownCategory("categories[" + i + "]");
            }
        }
        List<OutletStopJson> stops = edit.getStops() == null ? List.of() : edit.getStops();
        return new Profile(
                Stripped.text(edit.getName(), "name"),
                Stripped.edited(edit.getSecondName(), current == null ? null : current.secondName()),
                edit.getAddress(),
                Stripped.edited(
                        edit.getSecondAddress(), current == null ? null : current.secondAddressFor(edit.getAddress())),
                Places.coordinate(edit.getPoint()),
                categories.stream().distinct().toList(),
                edit.getSkills() == null ? List.of() : edit.getSkills(),
                edit.getPhone(),
                edit.getSquareMetres(),
                Hours.orNull(edit.getHours(), "hours"),
                stops.stream()
                        .map(stop -> new Stop(
                                Places.coordinate(stop.getPoint()),
                                stop.getPlace(),
                                Hours.of(stop.getHours(), "stops"),
                                stop.getClosedUntil(),
                                Boolean.TRUE.equals(stop.getDiscontinued()) ? true : null))
                        .toList(),
                edit.getClosedUntil());
    }

    private ResponseEntity<OutletJson> respond(ResponseEntity.BodyBuilder response, Outlet outlet) {
        List<Coordinate> missed = maintainOutlets.missedStops(outlet);
        Timetable timetable = outlet.timetable();
        return response.eTag(EntityTag.of(outlet.version()))
                .body(json(
                                outlet,
                                sourcesByOutlet(List.of(outlet)),
                                null,
                                rulebooks.rules().liveness())
                        .stops(outlet.profile().stops().stream()
                                .map(stop -> json(stop)
                                        .reportedMissing(missed.contains(timetable.placeOf(stop)) ? true : null))
                                .toList())
                        .saidBy(sources.listOf(outlet.id()).stream()
                                .map(this::source)
                                .toList()));
    }

    private static OutletStopJson json(Stop stop) {
        return new OutletStopJson()
                .point(Places.point(stop.point()))
                .place(stop.place())
                .hours(Hours.json(stop.hours()))
                .closedUntil(stop.closedUntil())
                .discontinued(stop.discontinued());
    }

    private OutletStatementJson source(Statement statement) {
        JsonNode entry = json.readTree(statement.entry());
        String address = entry.path("address").asString("");
        return new OutletStatementJson(
                        statement.id(),
                        SourceKindJson.fromValue(wireValue(statement.source())),
                        time(statement.reportedAt()))
                .name(entry.path("name").asString(null))
                .address(address.isEmpty() ? null : address);
    }

    private Map<UUID, List<Sources.SourceKey>> sourcesByOutlet(List<Outlet> pageOutlets) {
        return pageOutlets.isEmpty()
                ? Map.of()
                : sources.list(pageOutlets.stream().map(Outlet::id).toList()).stream()
                        .collect(Collectors.groupingBy(Sources.SourceKey::outletId));
    }

    private OutletJson json(
            Outlet outlet,
            Map<UUID, List<Sources.SourceKey>> sourcesByOutlet,
            @Nullable Instant openAt,
            Liveness rules) {
        Instant now = clock.instant();
        Profile profile = outlet.profile();
        List<Sources.SourceKey> outletSources = sourcesByOutlet.getOrDefault(outlet.id(), List.of());
        return new OutletJson()
                .outletId(outlet.id())
                .name(profile.name())
                .secondName(profile.secondName())
                .address(profile.address())
                .secondAddress(profile.secondAddress())
                .point(Places.point(profile.point()))
                .categories(profile.categories())
                .skills(profile.skills())
                .phone(profile.phone())
                .squareMetres(profile.squareMetres())
                .hours(profile.hours() == null ? null : Hours.json(profile.hours()))
                .stops(profile.stops().stream().map(OutletsController::json).toList())
                .closedUntil(profile.closedUntil())
                .state(OutletStateJson.fromValue(wireValue(outlet.stateAt(now, settings.zone(), rules))))
                .confidence(Math.round(100 * outlet.evidence().confidence(now, rules.halfLifeDays())) / 100.0)
                .lastSign(new SignJson(
                        SignKindJson.fromValue(wireValue(outlet.evidence().kind())),
                        time(outlet.evidence().at())))
                .sources(outletSources.stream()
                        .map(Sources.SourceKey::source)
                        .distinct()
                        .map(OutletJson.SourcesEnum::fromValue)
                        .toList())
                .storeId(outletSources.stream()
                        .filter(source -> source.source().equals("store"))
                        .findFirst()
                        .map(source -> UUID.fromString(source.key()))
                        .orElse(null))
                .chain(outlet.chain())
                .isOpen(outlet.isOpenAt(openAt == null ? now : openAt, settings.zone())
                        .orElse(null))
                .version(outlet.version());
    }
}
