package io.yike.order.payees;

import io.yike.contracts.order.api.PayeesApi;
import io.yike.contracts.order.model.MerchantAccountJson;
import io.yike.contracts.order.model.MerchantAccountJson.StateEnum;
import io.yike.contracts.order.model.MerchantIdEntryJson;
import io.yike.contracts.order.model.PlatformPaymentTermsJson;
import io.yike.contracts.order.model.StorePaymentTermsJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.payees.PayeeAccounts;
import java.time.Clock;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PayeesController implements PayeesApi {

    private final PlatformPaymentTerms platforms;
    private final PayeeAccounts accounts;
    private final DirectPayments directPayments;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    PayeesController(
            PlatformPaymentTerms platforms, DirectPayments directPayments, CurrentCaller currentCaller, Clock clock) {
        this.accounts = directPayments.accounts();
        this.directPayments = directPayments;
        this.platforms = platforms;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<PlatformPaymentTermsJson> getPlatformPaymentTerms(UUID platformId) {
        requireReader(Role.PLATFORM, platformId);
        return ResponseEntity.ok(new PlatformPaymentTermsJson(platforms.allowsPaidAlready(platformId))
                .testOrders(platforms.allowsTestOrders(platformId)));
    }

    @Override
    public ResponseEntity<PlatformPaymentTermsJson> setPlatformPaymentTerms(
            UUID platformId, PlatformPaymentTermsJson request) {
        platforms.save(platformId, request.getPaidAlready(), request.getTestOrders(), operator(), clock.instant());
        return getPlatformPaymentTerms(platformId);
    }

    @Override
    public ResponseEntity<StorePaymentTermsJson> getStorePaymentTerms(UUID storeId) {
        requireReader(Role.STORE, storeId);
        return terms(storeId);
    }

    @Override
    public ResponseEntity<StorePaymentTermsJson> enterMerchantId(
            UUID storeId, String provider, MerchantIdEntryJson request) {
        var entry = new PayeeAccounts.Entry(request.getMerchantId(), request.getWays(), request.getDeducts());
        accounts.enter(storeId, provider, entry, operator());
        return terms(storeId);
    }

    @Override
    public ResponseEntity<StorePaymentTermsJson> confirmMerchantId(
            UUID storeId, String provider, MerchantIdEntryJson request) {
        accounts.confirm(
                storeId, provider, request.getMerchantId(), Boolean.TRUE.equals(request.getRenewal()), operator());
        return terms(storeId);
    }

    @Override
    public ResponseEntity<StorePaymentTermsJson> removeMerchantId(UUID storeId, String provider) {
        currentCaller.get().require(Role.OPERATOR);
        accounts.remove(storeId, provider);
        return terms(storeId);
    }

    private String operator() {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        return caller.subject();
    }

    private void requireReader(Role role, UUID partyId) {
        Caller caller = currentCaller.get();
        caller.require(role, Role.OPERATOR);
        if (!caller.has(Role.OPERATOR) && !caller.is(role, partyId)) {
            throw new ProblemException(Problem.notFound());
        }
    }

    private ResponseEntity<StorePaymentTermsJson> terms(UUID storeId) {
        return ResponseEntity.ok(new StorePaymentTermsJson(
                directPayments.isEnabled(),
                directPayments.paymentMethodsOf(storeId).stream()
                        .map(WireValues::wireValue)
                        .toList(),
                accounts.list(storeId).stream()
                        .map(account -> new MerchantAccountJson(
                                        account.provider(), StateEnum.fromValue(account.state()))
                                .merchantId(account.merchantId())
                                .confirmedAt(WireValues.timeOrNull(account.confirmedAt()))
                                .warnings(account.warnings())
                                .ways(account.ways())
                                .deducts(account.deducts()))
                        .toList()));
    }
}
