package io.yike.order.programmes.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.api.ProgrammesApi;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.contracts.order.model.ProgrammeGoodJson;
import io.yike.contracts.order.model.ProgrammeJson;
import io.yike.contracts.order.model.ProgrammePageJson;
import io.yike.contracts.order.model.ProgrammePeriodJson;
import io.yike.contracts.order.model.ProgrammeTermsJson;
import io.yike.contracts.order.model.ProgrammeUseJson;
import io.yike.contracts.order.model.ProgrammeUsePageJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.name.BilingualName;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.parties.KnownParties;
import io.yike.order.programmes.ProgrammeUses;
import io.yike.order.programmes.Programmes;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.programmes.domain.RenewalPeriod;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ProgrammesController implements ProgrammesApi {

    private static final int FIRST_YEAR = 2000;

    private final Programmes programmes;
    private final ProgrammeUses uses;
    private final ProgrammeAccess access;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Ids ids;
    private final Clock clock;
    private final String currency;
    private final KnownParties parties;

    ProgrammesController(
            Programmes programmes,
            ProgrammeUses uses,
            ProgrammeAccess access,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Ids ids,
            Clock clock,
            OrderSettings settings,
            KnownParties parties) {
        this.programmes = programmes;
        this.uses = uses;
        this.access = access;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.ids = ids;
        this.clock = clock;
        this.currency = settings.currency();
        this.parties = parties;
    }

    @Override
    public ResponseEntity<ProgrammeJson> createProgramme(String idempotencyKey, ProgrammeTermsJson request) {
        currentCaller.get().require(Role.OPERATOR);
        parties.requirePlatform(request.getPlatformId(), "platformId");
        parties.requireStores(currentCaller.get(), request.getStoreIds(), List.of());
        return idempotency.once("createProgramme", idempotencyKey, request, ProgrammeJson.class, () -> {
            Programme programme = programme(ids.next(), request, null, 1, clock.instant());
            programmes.save(programme);
            return respond(ResponseEntity.created(URI.create("/v1/programmes/" + programme.id())), programme);
        });
    }

    @Override
    public ResponseEntity<ProgrammePageJson> listProgrammes(@Nullable String cursor, Integer limit) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR, Role.PLATFORM);
        Page<Programme> page = Page.of(
                limit,
                fetchLimit -> programmes.list(
                        caller.has(Role.OPERATOR),
                        Wire.partyIds(caller, Role.PLATFORM),
                        Page.after(cursor),
                        fetchLimit),
                programme -> new Cursor(programme.createdAt(), programme.id()));
        return ResponseEntity.ok(
                new ProgrammePageJson(page.map(ProgrammesController::view)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<ProgrammeJson> getProgramme(UUID programmeId) {
        return respond(ResponseEntity.ok(), access.get(programmeId));
    }

    @Override
    public ResponseEntity<ProgrammeJson> editProgramme(String ifMatch, UUID programmeId, ProgrammeTermsJson request) {
        currentCaller.get().require(Role.OPERATOR);
        Programme before = access.get(programmeId);
        // The terms are already saved, as after a retried request.
        if (programme(programmeId, request, before, before.version(), before.createdAt())
                .equals(before)) {
            return respond(ResponseEntity.ok(), before);
        }
        Programme after = programme(programmeId, request, before, before.version() + 1, before.createdAt());
        if (!after.platformId().equals(before.platformId()) || after.period() != before.period()) {
            throw Wire.refused(
                    "programme_fixed",
                    "The office and the period of a programme cannot change",
                    after.period() == before.period() ? "platformId" : "period");
        }
        parties.requireStores(currentCaller.get(), request.getStoreIds(), before.storeIds());
        if (!EntityTag.matches(ifMatch, before.version()) || !programmes.save(after)) {
            throw new ProblemException(Problem.stale("programme"));
        }
        return respond(ResponseEntity.ok(), after);
    }

    @Override
    public ResponseEntity<ProgrammeUsePageJson> listProgrammeUses(
            String month, UUID programmeId, @Nullable String cursor, Integer limit) {
        UUID id = access.get(programmeId).id();
        YearMonth requestedMonth = YearMonth.parse(month);
        Page<ProgrammeUses.Use> page = Page.of(
                limit,
                fetchLimit -> uses.list(id, requestedMonth, Page.after(cursor), fetchLimit),
                ProgrammeUses.Use::cursor);
        ProgrammeUses.Totals totals = uses.totals(id, requestedMonth);
        return ResponseEntity.ok(new ProgrammeUsePageJson()
                .items(page.map(this::useView))
                .nextCursor(page.nextCursor())
                .completed(totals.completed())
                .subsidyPaid(new MoneyJson(totals.subsidy(), currency)));
    }

    /// @param before supplies the second names that the terms omit; null for a new programme
    private Programme programme(
            UUID id, ProgrammeTermsJson terms, @Nullable Programme before, long version, Instant createdAt) {
        LocalDate until = terms.getUntil();
        if (terms.getFrom().getYear() < FIRST_YEAR) {
            throw new ProblemException(Problem.malformed("from", "out_of_range", "must be in 2000 or later"));
        }
        if (until != null && until.isBefore(terms.getFrom())) {
            throw Wire.refused("range_not_possible", "The last day is before the first", "until");
        }
        Map<String, Programme.Good> goods = new LinkedHashMap<>();
        for (ProgrammeGoodJson good : terms.getGoods()) {
            String field = "goods[" + goods.size() + "]";
            Money ceiling = Wire.amountOrNull(good.getPriceAtMost());
            if (ceiling != null && !ceiling.currency().equals(currency)) {
                throw Wire.refused("currency_mismatch", "The city uses another currency", field + ".priceAtMost");
            }
            if (goods.containsKey(good.getSku())) {
                throw Wire.refused("duplicate_sku", "A good is listed twice", field + ".sku");
            }
            String currentSecondName = before == null
                    ? null
                    : before.findGood(good.getSku())
                            .map(Programme.Good::secondName)
                            .orElse(null);
            goods.put(
                    good.getSku(),
                    new Programme.Good(
                            good.getSku(),
                            good.getName(),
                            Stripped.edited(good.getSecondName(), currentSecondName),
                            good.getMostPieces(),
                            ceiling));
        }
        return new Programme(
                id,
                terms.getPlatformId(),
                new BilingualName(
                        terms.getName().strip(),
                        Stripped.edited(terms.getSecondName(), before == null ? null : before.secondName())),
                terms.getStoreIds().stream().distinct().toList(),
                terms.getFrom(),
                until,
                WireValues.constant(RenewalPeriod.class, terms.getPeriod().getValue()),
                Wire.weekdays(terms.getWeekdays()),
                List.copyOf(goods.values()),
                version,
                createdAt);
    }

    private static ResponseEntity<ProgrammeJson> respond(ResponseEntity.BodyBuilder response, Programme programme) {
        return response.eTag(EntityTag.of(programme.version())).body(view(programme));
    }

    private static ProgrammeJson view(Programme programme) {
        return new ProgrammeJson()
                .programmeId(programme.id())
                .name(programme.name())
                .secondName(programme.secondName())
                .platformId(programme.platformId())
                .storeIds(programme.storeIds())
                .from(programme.from())
                .until(programme.until())
                .weekdays(Wire.weekdaysJson(programme.weekdays()))
                .period(ProgrammePeriodJson.fromValue(WireValues.wireValue(programme.period())))
                .goods(programme.goods().stream()
                        .map(ProgrammesController::goodView)
                        .toList())
                .createdAt(WireValues.time(programme.createdAt()));
    }

    private static ProgrammeGoodJson goodView(Programme.Good good) {
        Money ceiling = good.priceAtMost();
        return new ProgrammeGoodJson(good.sku())
                .name(good.name())
                .secondName(good.secondName())
                .mostPieces(good.mostPieces())
                .priceAtMost(ceiling == null ? null : new PriceJson(ceiling.amount(), ceiling.currency()));
    }

    private ProgrammeUseJson useView(ProgrammeUses.Use use) {
        return new ProgrammeUseJson()
                .orderId(use.orderId())
                .state(OrderStateJson.fromValue(use.state()))
                .storeId(use.storeId())
                .dueAt(WireValues.time(use.dueAt()))
                .placedAt(WireValues.time(use.placedAt()))
                .endedAt(WireValues.timeOrNull(use.endedAt()))
                .namedBy(use.namedBy())
                .residentId(use.residentId())
                .name(use.name())
                .reference(use.reference())
                .household(use.household())
                .pieces(use.pieces())
                .subsidy(new MoneyJson(use.subsidy(), currency))
                .memberPays(new MoneyJson(use.memberPays(), currency))
                .memberRefunded(new MoneyJson(use.memberRefunded(), currency))
                .memberPaid(new MoneyJson(use.memberPaid(), currency));
    }
}
