package io.yike.store.routing.adapter;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.instantOrNull;
import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;
import static io.yike.store.wire.Wire.money;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.store.api.OffersApi;
import io.yike.contracts.store.model.AcceptanceJson;
import io.yike.contracts.store.model.AcceptedLineJson;
import io.yike.contracts.store.model.DeclineJson;
import io.yike.contracts.store.model.FulfilmentJson;
import io.yike.contracts.store.model.LineOutcomeJson;
import io.yike.contracts.store.model.OfferJson;
import io.yike.contracts.store.model.OfferLineJson;
import io.yike.contracts.store.model.OfferPageJson;
import io.yike.contracts.store.model.OfferStateJson;
import io.yike.contracts.store.model.ReadyReportJson;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.signal.Signals;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.ranking.Weight;
import io.yike.store.registering.StoreAccess;
import io.yike.store.routing.ActiveOffers;
import io.yike.store.routing.AnswerOffer;
import io.yike.store.routing.ExtendOffer;
import io.yike.store.routing.OfferWatchers;
import io.yike.store.routing.Routings;
import io.yike.store.routing.domain.AnswerOutcome;
import io.yike.store.routing.domain.AnswerRefusal;
import io.yike.store.routing.domain.DeclineReason;
import io.yike.store.routing.domain.LineChange;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.Offer.State;
import io.yike.store.routing.domain.OfferedOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for offers, used by POS clients and consoles.
@RestController
class OffersController implements OffersApi {

    private final Routings routings;
    private final ActiveOffers activeOffers;
    private final AnswerOffer answerOffer;
    private final ExtendOffer extendOffer;
    private final OfferWatchers watchers;
    private final CurrentCaller currentCaller;
    private final StoreAccess access;
    private final StoreIndex index;
    private final Signals<UUID> signals;

    OffersController(
            Routings routings,
            ActiveOffers activeOffers,
            AnswerOffer answerOffer,
            StoreAccess access,
            StoreIndex index,
            Signals<UUID> signals,
            ExtendOffer extendOffer,
            OfferWatchers watchers,
            CurrentCaller currentCaller) {
        this.currentCaller = currentCaller;
        this.watchers = watchers;
        this.extendOffer = extendOffer;
        this.routings = routings;
        this.activeOffers = activeOffers;
        this.answerOffer = answerOffer;
        this.access = access;
        this.index = index;
        this.signals = signals;
    }

    @Override
    public ResponseEntity<OfferPageJson> listOffers(
            UUID storeId,
            @Nullable OfferStateJson state,
            @Nullable UUID orderId,
            Integer waitSeconds,
            @Nullable String ifNoneMatch,
            @Nullable String cursor,
            Integer limit) {
        requireOwn(storeId, access::readable);
        State requestedState = state == null ? null : constant(State.class, state.getValue());
        Cursor after = Page.after(cursor);
        boolean isLongPoll =
                ifNoneMatch != null && orderId == null && after == null && ActiveOffers.caches(requestedState);
        if (waitSeconds > 0 && orderId == null && (requestedState == null || requestedState == State.OPEN)) {
            watchers.recordLongPoll(storeId);
        }
        var historyStart = SingletonSupplier.of(() -> access.historyStart(storeId));
        long until = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
        while (true) {
            long changeCount = signals.seen(storeId);
            Page<OfferedOrder> page = Page.of(
                    limit,
                    pageSize -> isLongPoll && requestedState != null
                            ? activeOffers.list(storeId, requestedState, changeCount, pageSize)
                            : routings.listOffered(storeId, requestedState, orderId, after, pageSize).stream()
                                    .filter(offered -> offered.offer().isVisibleFrom(historyStart::obtain))
                                    .toList(),
                    last -> new Cursor(
                            last.offer().terms().offeredAt(), last.offer().id()));
            String eTag = eTag(page);
            if (!eTag.equals(ifNoneMatch)) {
                return ResponseEntity.ok()
                        .eTag(eTag)
                        .body(new OfferPageJson(page.map(OffersController::wire)).nextCursor(page.nextCursor()));
            }
            Duration left = Duration.ofNanos(until - System.nanoTime());
            if (!left.isPositive()) {
                return ResponseEntity.status(HttpStatus.NOT_MODIFIED).eTag(eTag).build();
            }
            try {
                if (!signals.await(storeId, changeCount, left)) {
                    until = System.nanoTime();
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw new ProblemException(Problem.unavailable(Duration.ofSeconds(1)));
            }
        }
    }

    @Override
    public ResponseEntity<OfferJson> getOffer(UUID offerId) {
        access.requireEditorRole();
        OfferedOrder offered = routings.findOffered(offerId)
                .filter(found -> found.offer()
                        .isVisibleFrom(() -> access.historyStart(found.offer().storeId())))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
        requireOwn(offered.offer().storeId(), access::editable);
        return ResponseEntity.ok(wire(offered));
    }

    @Override
    public ResponseEntity<OfferJson> acceptOffer(UUID offerId, @Nullable AcceptanceJson acceptance) {
        access.requireEditorRole();
        Duration preparation = acceptance == null || acceptance.getReadyInSeconds() == null
                ? null
                : Duration.ofSeconds(acceptance.getReadyInSeconds());
        return response(answerOffer.accept(offerId, preparation, changes(acceptance)));
    }

    @Override
    public ResponseEntity<OfferJson> declineOffer(UUID offerId, DeclineJson decline) {
        access.requireEditorRole();
        return response(answerOffer.decline(
                offerId,
                constant(DeclineReason.class, decline.getReason().getValue()),
                decline.getLines() == null ? Set.of() : Set.copyOf(decline.getLines())));
    }

    @Override
    public ResponseEntity<OfferJson> markReady(UUID offerId, @Nullable ReadyReportJson report) {
        access.requireEditorRole();
        return response(answerOffer.markReady(
                offerId, report == null ? null : instantOrNull("happenedAt", report.getHappenedAt())));
    }

    @Override
    public ResponseEntity<OfferJson> extendOffer(UUID offerId) {
        currentCaller.get().require(Role.SERVICE);
        return response(extendOffer.extend(offerId));
    }

    /// Rejects a caller who fails the check. It tries the index first, because POS clients poll
    /// constantly, and falls back to the database.
    private void requireOwn(UUID storeId, Consumer<UUID> check) {
        if (index.map()
                .find(storeId)
                .filter(indexedStore -> access.isOwn(indexedStore.store()))
                .isEmpty()) {
            check.accept(storeId);
        }
    }

    private static List<LineChange> changes(@Nullable AcceptanceJson acceptance) {
        if (acceptance == null || acceptance.getLines() == null) {
            return List.of();
        }
        return acceptance.getLines().stream()
                .map(change -> new LineChange(
                        change.getLine(),
                        change.getQuantity(),
                        change.getSubstitute() == null
                                ? null
                                : new LineChange.Substitute(
                                        change.getSubstitute().getSku(),
                                        change.getSubstitute().getQuantity(),
                                        change.getSubstitute().getWeightGrams()),
                        change.getWeightGrams()))
                .toList();
    }

    private static ResponseEntity<OfferJson> response(AnswerOutcome outcome) {
        return switch (outcome) {
            case AnswerOutcome.Applied(OfferedOrder offered) -> ResponseEntity.ok(wire(offered));
            case AnswerOutcome.Rejected(AnswerRefusal refusal, int change) ->
                throw new ProblemException(problem(refusal, change));
        };
    }

    private static Problem problem(AnswerRefusal refusal, int change) {
        String code = refusal.name().toLowerCase(Locale.ROOT);
        return switch (refusal) {
            case NO_SUCH_OFFER -> Problem.notFound();
            case OFFER_EXPIRED, OFFER_DECLINED, OFFER_ACCEPTED, OFFER_WITHDRAWN, OFFER_NOT_ACCEPTED, OFFER_READY ->
                Problem.conflict(code, refusal.title());
            case HAPPENED_AT_INVALID ->
                Problem.unprocessable(code, refusal.title(), new FieldProblem("happenedAt", code, refusal.title()));
            case CHANGE_NOT_PERMITTED ->
                unprocessable(refusal, code, change)
                        .withDetail("If the offer was still open, the order goes to the next store.");
            case NOTHING_ACCEPTED,
                    LINE_UNKNOWN,
                    MORE_THAN_ORDERED,
                    MORE_THAN_ACCEPTED,
                    NOT_SOLD_BY_WEIGHT,
                    WEIGHT_TOO_LOW,
                    WEIGHT_TOO_HIGH,
                    ITEM_SOLD_OUT,
                    SUBSTITUTE_SOLD_OUT,
                    SUBSTITUTE_TOO_EXPENSIVE,
                    SUBSTITUTE_NOT_SELLABLE -> unprocessable(refusal, code, change);
        };
    }

    private static Problem unprocessable(AnswerRefusal refusal, String code, int change) {
        String field = "lines[" + change + "]" + (refusal.field() == null ? "" : refusal.field());
        return Problem.unprocessable(code, refusal.title(), new FieldProblem(field, code, refusal.title()));
    }

    /// Computes the ETag of a page of offers from everything that a POS displays and that can change during a long
    /// poll.
    private static String eTag(Page<OfferedOrder> page) {
        CRC32C sum = new CRC32C();
        for (OfferedOrder offered : page.items()) {
            Offer offer = offered.offer();
            StringBuilder fingerprint = new StringBuilder(offer.id()
                    + wireValue(offer.state())
                    + offered.fulfilment()
                    + offer.expiresAt()
                    + offer.promiseAt()
                    + offered.outcome());
            offer.packedOrAsOffered()
                    .forEach(line -> fingerprint
                            .append(' ')
                            .append(line.sku())
                            .append(' ')
                            .append(line.quantity())
                            .append(line.weighed() ? " " + grams(line.weight()) : ""));
            sum.update(fingerprint.toString().getBytes(StandardCharsets.UTF_8));
        }
        return String.format(Locale.ROOT, "\"%s-%08x\"", page.items().size(), sum.getValue());
    }

    static OfferJson wire(OfferedOrder offered) {
        Offer offer = offered.offer();
        Window window = offered.window();
        OfferJson wire = new OfferJson()
                .id(offer.id())
                .orderId(offer.orderId())
                .storeId(offer.storeId())
                .state(OfferStateJson.fromValue(wireValue(offer.state())))
                .kind(offered.counter() ? OfferJson.KindEnum.COUNTER : OfferJson.KindEnum.ROUTED)
                .fulfilment(FulfilmentJson.fromValue(wireValue(offered.fulfilment())))
                .automatic(offer.automatic())
                .lastStore(offer.terms().lastStore() ? Boolean.TRUE : null)
                .storeDelivers(
                        (offer.terms().storeDelivers() && offered.fulfilment() == Fulfilment.DELIVERY)
                                ? Boolean.TRUE
                                : null)
                .orderOutcome(
                        offered.outcome() == null
                                ? null
                                : OfferJson.OrderOutcomeEnum.fromValue(wireValue(offered.outcome())))
                .roundId(offered.roundId())
                .number(offer.number() == null ? null : offer.number().value())
                .ageRestricted(offer.terms().ageRestricted() ? Boolean.TRUE : null)
                .lines(offer.terms().lines().stream()
                        .map(line -> new OfferLineJson(
                                        line.line(),
                                        line.sku(),
                                        line.quantity(),
                                        line.changeable()
                                                ? OfferLineJson.SubstitutionEnum.ALLOWED
                                                : OfferLineJson.SubstitutionEnum.REFUSED,
                                        money(line.storeUnitPrice()))
                                .name(line.name())
                                .secondName(line.item().secondName())
                                .picture(line.item().picture())
                                .photoId(line.item().photoId())
                                .category(line.item().category())
                                .taxRate(line.item().taxRate())
                                .reserved(line.reserved())
                                .weightGrams(grams(line.weight()))
                                .pricePerKg(pricePerKg(line.weight())))
                        .toList())
                .storeTotal(money(offer.storeTotal()))
                .window(window == null ? null : new TimeWindowJson(time(window.start()), time(window.end())))
                .reason(offer.reason())
                .offeredAt(time(offer.terms().offeredAt()))
                .expiresAt(timeOrNull(offer.expiresAt()))
                .answeredAt(timeOrNull(offer.answeredAt()))
                .readyAt(timeOrNull(offer.readyAt()))
                .promiseAt(time(offer.promiseAt()));
        if (offer.packed() != null) {
            wire.acceptedLines(offer.packed().stream()
                    .map(line -> new AcceptedLineJson(
                                    line.line(),
                                    line.sku(),
                                    line.quantity(),
                                    LineOutcomeJson.fromValue(wireValue(line.outcome())),
                                    money(line.storeUnitPrice()))
                            .name(line.name())
                            .secondName(line.item().secondName())
                            .picture(line.item().picture())
                            .photoId(line.item().photoId())
                            .category(line.item().category())
                            .taxRate(line.item().taxRate())
                            .substituteFor(line.substituteFor())
                            .weightGrams(grams(line.weight()))
                            .pricePerKg(pricePerKg(line.weight()))
                            .weighed(line.weight() == null ? null : line.weighed()))
                    .toList());
        } else {
            wire.acceptedLines(null);
        }
        return wire;
    }

    private static @Nullable Integer grams(@Nullable Weight weight) {
        return weight == null ? null : weight.grams();
    }

    private static @Nullable MoneyJson pricePerKg(@Nullable Weight weight) {
        return weight == null ? null : money(weight.pricePerKg());
    }
}
