package io.yike.order.programmes.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.api.AllowancesApi;
import io.yike.contracts.order.model.AllowanceGoodJson;
import io.yike.contracts.order.model.AllowanceJson;
import io.yike.contracts.order.model.AllowanceListJson;
import io.yike.contracts.order.model.CardLookupJson;
import io.yike.contracts.order.model.ProgrammePeriodJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import io.yike.order.OrderSettings;
import io.yike.order.programmes.Allowances;
import io.yike.order.programmes.Members;
import io.yike.order.programmes.ProgrammeRequests;
import io.yike.order.programmes.Programmes;
import io.yike.order.programmes.domain.Allowance;
import io.yike.order.programmes.domain.Member;
import io.yike.order.programmes.domain.MemberDetails;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.wire.Wire;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AllowancesController implements AllowancesApi {

    private final Programmes programmes;
    private final Members members;
    private final Allowances allowances;
    private final Mandates mandates;
    private final CurrentCaller currentCaller;
    private final OrderSettings settings;
    private final Clock clock;

    AllowancesController(
            Programmes programmes,
            Members members,
            Allowances allowances,
            Mandates mandates,
            CurrentCaller currentCaller,
            OrderSettings settings,
            Clock clock) {
        this.programmes = programmes;
        this.members = members;
        this.allowances = allowances;
        this.mandates = mandates;
        this.currentCaller = currentCaller;
        this.settings = settings;
        this.clock = clock;
    }

    /// Lists a resident's allowances. An agent does not get the card number, which would keep working after the
    /// mandate has ended.
    @Override
    public ResponseEntity<AllowanceListJson> listAllowances(@Nullable UUID residentId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT);
        Set<UUID> residents = Wire.partyIds(mandates.actingFor(residentId, caller), Role.RESIDENT).stream()
                .filter(id -> residentId == null || id.equals(residentId))
                .collect(Collectors.toSet());
        LocalDate today = today();
        LocalDate lastToOrderFor =
                LocalDate.ofInstant(clock.instant().plus(settings.basket().furthestWindow()), settings.zone());
        List<Member> memberships = members.of(residents);
        Map<UUID, Programme> byId =
                programmes.findAll(memberships.stream().map(Member::programmeId).toList());
        List<Allowances.MemberDay> current = new ArrayList<>();
        for (Member member : memberships) {
            Programme programme = Objects.requireNonNull(byId.get(member.programmeId()));
            LocalDate day = programme.from().isAfter(today) ? programme.from() : today;
            if (programme.runsOn(day) && !day.isAfter(lastToOrderFor)) {
                current.add(new Allowances.MemberDay(programme, member, day));
            }
        }
        return ResponseEntity.ok(new AllowanceListJson(allowances.of(current).stream()
                .map(allowance -> view(allowance)
                        .name(allowance.programme().name())
                        .secondName(allowance.programme().secondName())
                        .card(
                                caller.is(Role.RESIDENT, allowance.member().residentId())
                                        ? allowance.member().card()
                                        : null))
                .toList()));
    }

    @Override
    public ResponseEntity<AllowanceJson> findAllowanceByCard(CardLookupJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.STORE);
        if (!caller.is(Role.STORE, request.getStoreId())) {
            throw new ProblemException(Problem.notFound());
        }
        Member member = members.findByCard(request.getCard())
                .orElseThrow(() ->
                        ProgrammeRequests.refused(new ProgrammeRefusal(ProgrammeRefusal.Rule.CARD_UNKNOWN, "card")));
        Programme programme = programmes.find(member.programmeId()).orElseThrow();
        LocalDate today = today();
        ProgrammeRefusal refusal = programme.refusal(request.getStoreId(), today);
        if (refusal != null) {
            throw ProgrammeRequests.refused(new ProgrammeRefusal(refusal.rule(), "card"));
        }
        return ResponseEntity.ok(view(allowances.of(programme, member, today)));
    }

    private LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), settings.zone());
    }

    private AllowanceJson view(Allowance allowance) {
        Programme programme = allowance.programme();
        MemberDetails details = allowance.member().details();
        return new AllowanceJson()
                .programmeId(programme.id())
                .storeIds(programme.storeIds())
                .memberName(details.name())
                .period(ProgrammePeriodJson.fromValue(WireValues.wireValue(programme.period())))
                .periodStart(allowance.periodStart())
                .renewsOn(allowance.renewsOn())
                .subsidy(new MoneyJson(details.subsidy(), settings.currency()))
                .subsidyLeft(new MoneyJson(allowance.subsidyLeft(), settings.currency()))
                .goods(programme.goods().stream()
                        .map(good -> new AllowanceGoodJson(good.sku())
                                .name(good.name())
                                .secondName(good.secondName())
                                .mostPieces(good.mostPieces())
                                .piecesLeft(allowance.piecesLeft(good))
                                .priceAtMost(Wire.moneyOrNull(good.priceAtMost())))
                        .toList());
    }
}
