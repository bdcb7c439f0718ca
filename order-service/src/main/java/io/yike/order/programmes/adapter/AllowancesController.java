package io.yike.order.programmes.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.api.AllowancesApi;
import io.yike.contracts.order.model.AllowanceGoodJson;
import io.yike.contracts.order.model.AllowanceJson;
import io.yike.contracts.order.model.AllowanceListJson;
import io.yike.contracts.order.model.CardLookupJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.MemberOrderJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.PortionsJson;
import io.yike.contracts.order.model.ProgrammePeriodJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import io.yike.order.OrderSettings;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.PickupPlace;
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
    private final Orders orders;

    AllowancesController(
            Programmes programmes,
            Members members,
            Allowances allowances,
            Mandates mandates,
            CurrentCaller currentCaller,
            OrderSettings settings,
            Clock clock,
            Orders orders) {
        this.orders = orders;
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
    public ResponseEntity<AllowanceListJson> listAllowances(
            @Nullable UUID residentId, @Nullable LocalDate requestedDay) {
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
            LocalDate day = Objects.requireNonNullElse(
                    requestedDay, programme.from().isAfter(today) ? programme.from() : today);
            if (programme.runsOn(day) && (requestedDay != null || !day.isAfter(lastToOrderFor))) {
                current.add(new Allowances.MemberDay(programme, member, day));
            }
        }
        return ResponseEntity.ok(new AllowanceListJson(allowances.of(current).stream()
                .map(allowance -> view(allowance, Objects.requireNonNullElse(requestedDay, today))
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
        // On a weekday without the programme, the clerk can still order for another day.
        if (refusal != null && !(programme.storeIds().contains(request.getStoreId()) && programme.runsOn(today))) {
            throw ProgrammeRequests.refused(new ProgrammeRefusal(refusal.rule(), "card"));
        }
        List<UUID> open = allowances.openMealOrders(member.id(), request.getStoreId());
        Map<UUID, Order> byId = open.isEmpty() ? Map.of() : orders.findAll(open);
        return ResponseEntity.ok(view(allowances.of(programme, member, today), today)
                .orders(
                        open.isEmpty()
                                ? null
                                : open.stream()
                                        .map(id -> view(Objects.requireNonNull(byId.get(id))))
                                        .toList()));
    }

    private static MemberOrderJson view(Order order) {
        PickupPlace place = order.agreement().sourcing().pickupPlace();
        List<PortionsJson> lines = order.state()
                .findAcceptance()
                .map(bag -> bag.lines().stream()
                        .filter(line -> line.quantity() > 0)
                        .map(line -> new PortionsJson(line.sku(), line.quantity())))
                .orElseGet(() -> order.lines().stream()
                        .map(line ->
                                new PortionsJson(line.item().sku(), line.item().quantity())))
                .toList();
        return new MemberOrderJson(
                        order.id(),
                        Objects.requireNonNull(order.agreement().roundId()),
                        OrderStateJson.fromValue(
                                WireValues.wireValue(order.state().status())),
                        FulfilmentJson.fromValue(WireValues.wireValue(order.fulfilment())),
                        WireValues.time(Objects.requireNonNull(order.window()).start()),
                        lines)
                .place(place == null || place.storeId() != null ? null : place.name())
                .due(order.payBy().isAtTheDoor() ? Wire.money(order.total()) : null);
    }

    private LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), settings.zone());
    }

    private AllowanceJson view(Allowance allowance, LocalDate day) {
        Programme programme = allowance.programme();
        boolean isDayOff = programme.runsOn(day) && !programme.appliesOn(day);
        MemberDetails details = allowance.member().details();
        return new AllowanceJson()
                .programmeId(programme.id())
                .storeIds(programme.storeIds())
                .memberName(details.name())
                .period(ProgrammePeriodJson.fromValue(WireValues.wireValue(programme.period())))
                .periodStart(allowance.periodStart())
                .renewsOn(allowance.renewsOn())
                .subsidy(new MoneyJson(details.subsidy(), settings.currency()))
                .subsidyLeft(new MoneyJson(isDayOff ? 0 : allowance.subsidyLeft(), settings.currency()))
                .weekdays(Wire.weekdaysJson(programme.weekdays()))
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
