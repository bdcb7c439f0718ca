package io.yike.order.rounds.adapter;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.api.MealsApi;
import io.yike.contracts.order.api.RoundBagsApi;
import io.yike.contracts.order.api.RoundsApi;
import io.yike.contracts.order.model.MenuEditJson;
import io.yike.contracts.order.model.NewRoundJson;
import io.yike.contracts.order.model.RoundJson;
import io.yike.contracts.order.model.RoundKindJson;
import io.yike.contracts.order.model.RoundPageJson;
import io.yike.contracts.order.model.RoundPostponementJson;
import io.yike.contracts.order.model.RoundSheetJson;
import io.yike.contracts.order.model.RoundStateJson;
import io.yike.kit.http.FixedFields;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.quoting.domain.Window;
import io.yike.order.rounds.ChangeRound;
import io.yike.order.rounds.RoundBags;
import io.yike.order.rounds.Rounds;
import io.yike.order.rounds.domain.Meal;
import io.yike.order.rounds.domain.PostponeRefusal;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundTerms;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class RoundsController implements RoundsApi, RoundBagsApi, MealsApi {

    private final Rounds rounds;
    private final ChangeRound changeRound;
    private final RoundForms forms;
    private final RoundBags bags;
    private final ChainStores chainStores;
    private final CurrentCaller currentCaller;
    private final Idempotency idempotency;
    private final Ids ids;
    private final Clock clock;

    RoundsController(
            Rounds rounds,
            ChangeRound changeRound,
            RoundForms forms,
            RoundBags bags,
            ChainStores chainStores,
            CurrentCaller currentCaller,
            Idempotency idempotency,
            Ids ids,
            Clock clock) {
        this.rounds = rounds;
        this.changeRound = changeRound;
        this.forms = forms;
        this.bags = bags;
        this.chainStores = chainStores;
        this.currentCaller = currentCaller;
        this.idempotency = idempotency;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<RoundJson> openRound(String idempotencyKey, NewRoundJson request) {
        if (!actsFor(request.getStoreId(), manager())) {
            throw RoundForms.storeUnknown();
        }
        UUID id = ids.next();
        RoundTerms terms;
        try {
            terms = forms.terms(id, request, clock.instant());
        } catch (ProblemException | ServiceUnavailable refused) {
            // A retry gets its original response, even if the request would be refused by now.
            return idempotency.once("openRound", idempotencyKey, request, RoundJson.class, () -> {
                throw refused;
            });
        }
        return idempotency.once(
                "openRound",
                idempotencyKey,
                request,
                RoundJson.class,
                () -> ResponseEntity.created(URI.create("/v1/rounds/" + id))
                        .body(view(changeRound.open(id, terms, clock.instant()))));
    }

    @Override
    public ResponseEntity<RoundPageJson> listRounds(
            @Nullable Double lat,
            @Nullable Double lng,
            @Nullable String datum,
            @Nullable UUID storeId,
            @Nullable UUID programmeId,
            @Nullable String kind,
            @Nullable UUID pickupPointId,
            @Nullable OffsetDateTime from,
            @Nullable OffsetDateTime until,
            @Nullable String cursor,
            Integer limit) {
        if ((lat == null) != (lng == null)) {
            throw new ProblemException(
                    Problem.malformed(lat == null ? "lat" : "lng", "required", "lat and lng go together"));
        }
        Coordinate near = lat == null || lng == null
                ? null
                : Datum.find(datum).orElseThrow().toWgs84(lat, lng);
        var filter = new Rounds.Filter(
                storeId,
                programmeId,
                pickupPointId,
                "any".equals(kind) ? null : "meal".equals(kind),
                near,
                from == null ? null : from.toInstant(),
                until == null ? null : until.toInstant());
        Page<Round> page = Page.of(
                limit,
                fetchLimit -> rounds.list(filter, Page.after(cursor), fetchLimit, clock.instant()),
                round -> new Cursor(round.openedAt(), round.id()));
        return ResponseEntity.ok(new RoundPageJson(page.map(this::view)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<RoundJson> getRound(UUID roundId) {
        return ResponseEntity.ok(view(round(roundId)));
    }

    @Override
    public ResponseEntity<RoundJson> postponeRound(UUID roundId, RoundPostponementJson request) {
        Window window = forms.laterWindow(accessibleRound(roundId), request, clock.instant());
        FixedFields.requireUnchanged(
                getRound(roundId).getBody(),
                "programmeId",
                "secondTitle",
                "place",
                "secondPlace",
                "point",
                "pickupPointId",
                "kind",
                "menu",
                "portions",
                "ordersPerResident");
        OffsetDateTime requestedClose = request.getClosesAt();
        Instant closesAt = requestedClose == null ? null : RoundForms.toStoredPrecision(requestedClose);
        PostponeRefusal refusal = changeRound.postpone(roundId, closesAt, window, clock.instant());
        if (refusal != null) {
            throw RoundForms.refused(refusal);
        }
        return getRound(roundId);
    }

    @Override
    public ResponseEntity<RoundJson> editMenu(UUID roundId, MenuEditJson request) {
        List<String> skus = accessibleRound(roundId).terms().items().stream()
                .map(RoundTerms.Item::sku)
                .toList();
        Map<String, Integer> portions = RoundForms.portions(request.getPortions(), skus);
        changeRound.editMeal(
                roundId,
                meal -> new Meal(
                        OmittedFields.omits("menu") ? meal.menu() : Stripped.optional(request.getMenu()),
                        OmittedFields.omits("portions") ? meal.portions() : portions),
                clock.instant());
        return getRound(roundId);
    }

    @Override
    public ResponseEntity<RoundJson> cancelRound(UUID roundId) {
        UUID id = accessibleRound(roundId).id();
        Round round = changeRound.cancel(id, clock.instant());
        if (!round.state().hasFailed()) {
            throw new ProblemException(Problem.conflict("round_over", "The window of the round has ended"));
        }
        return ResponseEntity.ok(view(round));
    }

    @Override
    public ResponseEntity<RoundSheetJson> getRoundSheet(UUID roundId) {
        return ResponseEntity.ok(sheet(roundId));
    }

    @Override
    public ResponseEntity<String> exportRoundSheet(UUID roundId) {
        return ResponseEntity.ok()
                .contentType(new MediaType("text", "csv", StandardCharsets.UTF_8))
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"round-" + roundId + ".csv\"")
                .body(SheetViews.csv(sheet(roundId)));
    }

    private RoundSheetJson sheet(UUID roundId) {
        Caller caller = caller(Role.STORE, Role.CHAIN, Role.RESIDENT, Role.OPERATOR);
        Round round = round(roundId);
        return SheetViews.view(round, bags.sheet(round, caller), bags.handlers(roundId));
    }

    @Override
    public ResponseEntity<Void> handOverBag(UUID roundId, UUID orderId, @Nullable Boolean ageChecked) {
        Caller caller = caller(Role.STORE, Role.CHAIN, Role.RESIDENT);
        bags.handOver(round(roundId), orderId, Boolean.TRUE.equals(ageChecked), caller);
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<Void> cancelEnteredOrder(UUID roundId, UUID orderId) {
        Caller caller = caller(Role.STORE, Role.CHAIN, Role.RESIDENT);
        bags.cancel(round(roundId), orderId, caller);
        return ResponseEntity.noContent().build();
    }

    private Round round(UUID roundId) {
        return rounds.find(roundId).orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private Round accessibleRound(UUID roundId) {
        Caller caller = manager();
        return rounds.find(roundId)
                .filter(round -> actsFor(round.terms().storeId(), caller))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private Caller manager() {
        return caller(Role.STORE, Role.CHAIN, Role.OPERATOR);
    }

    private Caller caller(Role... anyOf) {
        currentCaller.get().require(anyOf);
        return chainStores.expand(currentCaller.get());
    }

    static boolean actsFor(UUID storeId, Caller caller) {
        return caller.has(Role.OPERATOR) || caller.is(Role.STORE, storeId);
    }

    private RoundJson view(Round round) {
        RoundTerms terms = round.terms();
        Meal meal = terms.meal();
        RoundStateJson state = switch (round.state()) {
            case OPEN -> RoundStateJson.OPEN;
            case GOING_AHEAD -> RoundStateJson.GOING_AHEAD;
            case TOO_SMALL, CANCELLED -> RoundStateJson.CANCELLED;
        };
        return new RoundJson(
                        round.id(),
                        terms.storeId(),
                        terms.storeName(),
                        terms.title(),
                        terms.items().stream().map(RoundTerms.Item::sku).toList(),
                        state,
                        WireValues.time(terms.closesAt()),
                        new TimeWindowJson(
                                WireValues.time(terms.window().start()),
                                WireValues.time(terms.window().end())),
                        terms.fewestOrders(),
                        terms.mostOrders(),
                        round.orders(),
                        round.placesLeft(clock.instant()),
                        Wire.point(terms.point()),
                        WireValues.time(round.openedAt()))
                .reason(round.reason())
                .ordersPerResident(terms.ordersPerResident())
                .programmeId(terms.programmeId())
                .opensToAllAt(WireValues.timeOrNull(terms.opensToAllAt()))
                .place(terms.place())
                .pickupPointId(terms.pickupPointId())
                .kind(meal == null ? null : RoundKindJson.MEAL)
                .menu(meal == null ? null : meal.menu())
                .portions(Wire.portionsJson(meal == null ? Map.of() : meal.portions()))
                .portionsLeft(Wire.portionsJson(round.portionsLeft()))
                .storeSecondName(terms.secondNames().storeName())
                .secondTitle(terms.secondNames().title())
                .secondPlace(terms.secondNames().place());
    }
}
