package io.yike.order.coupons.adapter;

import io.yike.contracts.identity.client.PartyReachApi;
import io.yike.contracts.order.api.CouponsApi;
import io.yike.contracts.order.model.CouponJson;
import io.yike.contracts.order.model.CouponLookupJson;
import io.yike.contracts.order.model.CouponPageJson;
import io.yike.contracts.order.model.CouponTermsJson;
import io.yike.contracts.order.model.IssuedCouponCodeJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import io.yike.order.coupons.CouponProblems;
import io.yike.order.coupons.Coupons;
import io.yike.order.coupons.IssueCouponCode;
import io.yike.order.coupons.TakeCoupon;
import io.yike.order.coupons.domain.Coupon;
import io.yike.order.coupons.domain.CouponRefusal;
import io.yike.order.coupons.wire.CouponViews;
import io.yike.order.ordering.domain.CouponTerms;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CouponsController implements CouponsApi {

    private final Coupons coupons;
    private final TakeCoupon takeCoupon;
    private final IssueCouponCode issueCode;
    private final PartyReachApi identity;
    private final Mandates mandates;
    private final ChainStores chainStores;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    CouponsController(
            Coupons coupons,
            TakeCoupon takeCoupon,
            IssueCouponCode issueCode,
            ServiceClients clients,
            Mandates mandates,
            ChainStores chainStores,
            CurrentCaller currentCaller,
            Clock clock) {
        this.coupons = coupons;
        this.takeCoupon = takeCoupon;
        this.issueCode = issueCode;
        this.identity = clients.create(PartyReachApi.class, "identity-service");
        this.mandates = mandates;
        this.chainStores = chainStores;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<CouponJson> takeCoupon(UUID campaignId, @Nullable UUID residentId) {
        UUID holder = residents(residentId).stream()
                .findFirst()
                .orElseThrow(() -> residentId == null
                        ? Wire.refused("resident_required", "The resident must be specified", "residentId")
                        : Wire.refused("resident_unknown", "No such resident", "residentId"));
        return switch (takeCoupon.take(campaignId, holder, () -> findVerifiedPhones(holder))) {
            case TakeCoupon.Answer.Taken(Coupon coupon) -> ResponseEntity.ok(view(coupon));
            case TakeCoupon.Answer.NotRunning(var state) ->
                throw new ProblemException(
                        Problem.conflict("campaign_not_running", "The campaign issues no coupons now")
                                .withDetail("The campaign's state is " + WireValues.wireValue(state)));
            case TakeCoupon.Answer.Denied why -> throw problem(why);
        };
    }

    private static ProblemException problem(TakeCoupon.Answer.Denied why) {
        return switch (why) {
            case NO_SUCH_CAMPAIGN -> new ProblemException(Problem.notFound());
            case NONE_LEFT ->
                new ProblemException(Problem.conflict("none_left", "All coupons of the campaign are taken"));
            case CUSTOMERS_ONLY -> Wire.refused("customers_only", "The campaign is only for earlier customers", null);
            case PHONE_REQUIRED ->
                Wire.refused("phone_required", "A voucher requires verification by SMS or at the desk", null);
            case PHONE_HAS_TAKEN ->
                new ProblemException(Problem.conflict("already_taken", "This phone number has taken a voucher"));
        };
    }

    @Override
    public ResponseEntity<CouponPageJson> listCoupons(
            @Nullable UUID residentId, @Nullable Boolean available, @Nullable String cursor, Integer limit) {
        Set<UUID> residents = residents(residentId);
        Instant availableAt = Boolean.TRUE.equals(available) ? clock.instant() : null;
        Page<Coupon> page = Page.of(
                limit,
                most -> coupons.list(residents, availableAt, Page.after(cursor), most),
                coupon -> new Cursor(coupon.takenAt(), coupon.id()));
        return ResponseEntity.ok(new CouponPageJson(page.map(this::view)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<IssuedCouponCodeJson> issueCouponCode(UUID couponId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT);
        UUID holder = coupons.find(couponId).map(Coupon::residentId).orElse(null);
        if (holder == null || residents(holder).isEmpty()) {
            throw new ProblemException(Problem.notFound());
        }
        Coupon.Code code = issueCode.issue(couponId, Wire.partyIds(chainStores.expand(caller), Role.STORE));
        return ResponseEntity.ok(new IssuedCouponCodeJson(code.digits(), WireValues.time(code.expiresAt())));
    }

    @Override
    public ResponseEntity<CouponTermsJson> findCouponByCode(CouponLookupJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.STORE);
        if (!caller.is(Role.STORE, request.getStoreId())) {
            throw new ProblemException(Problem.notFound());
        }
        Coupon coupon = coupons.findByCode(request.getCode())
                .orElseThrow(() -> CouponProblems.refused(CouponRefusal.UNKNOWN, "code"));
        CouponRefusal refusal = coupon.refusalAtCounter(request.getStoreId(), clock.instant());
        if (refusal != null) {
            throw CouponProblems.refused(refusal, "code");
        }
        return ResponseEntity.ok(CouponViews.view(coupon.terms()));
    }

    /// Returns the named resident if the caller may act for them. Without a name, returns the caller as a resident.
    private Set<UUID> residents(@Nullable UUID residentId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT);
        return Wire.partyIds(mandates.actingFor(residentId, caller), Role.RESIDENT).stream()
                .filter(id -> residentId == null || id.equals(residentId))
                .collect(Collectors.toSet());
    }

    /// Requests the resident's phone numbers from identity-service, with the one that staff recorded at the desk. If
    /// that service is unavailable, the request fails with 503.
    private Set<String> findVerifiedPhones(UUID residentId) {
        String party = "resident:" + residentId;
        var reach = Objects.requireNonNull(identity.getPartyReach(party).getBody());
        Set<String> phones = reach.getPeople().stream()
                .flatMap(person -> Optional.ofNullable(person.getPhone()).stream())
                .collect(Collectors.toCollection(HashSet::new));
        String atDesk = reach.getDeskIdentity();
        // Without a number at the desk, the party stands in for one.
        if (atDesk != null && (phones.isEmpty() || !atDesk.equals(party))) {
            phones.add(atDesk);
        }
        return phones;
    }

    private CouponJson view(Coupon coupon) {
        CouponTerms terms = coupon.terms();
        Coupon.Use use = coupon.use();
        return new CouponJson()
                .couponId(coupon.id())
                .campaignId(terms.campaignId())
                .title(terms.title())
                .secondTitle(terms.secondTitle())
                .voucher(terms.isVoucher())
                .amount(Wire.money(terms.amount()))
                .minimum(Wire.money(terms.minimum()))
                .storeIds(coupon.openStoreIds())
                .festivalId(coupon.festivalId())
                .state(WireValues.wireValue(coupon.stateAt(clock.instant())))
                .takenAt(WireValues.time(coupon.takenAt()))
                .expiresAt(WireValues.time(coupon.expiresAt()))
                .usedAt(use == null ? null : WireValues.time(use.at()))
                .orderId(use == null || use.atCounter() ? null : use.orderId());
    }
}
