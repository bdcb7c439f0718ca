package io.yike.order.tariff;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.api.TariffsApi;
import io.yike.contracts.order.model.DeliveryFeeEstimateJson;
import io.yike.contracts.order.model.OfferedPaymentMethodsJson;
import io.yike.contracts.order.model.OrderTariffCancellationJson;
import io.yike.contracts.order.model.OrderTariffChangeJson;
import io.yike.contracts.order.model.OrderTariffChangePageJson;
import io.yike.contracts.order.model.OrderTariffFeeJson;
import io.yike.contracts.order.model.OrderTariffJson;
import io.yike.contracts.order.model.OrderTariffTermsJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.page.Page;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.OrderSettings.Terms;
import io.yike.order.quoting.PriceDelivery;
import io.yike.payments.paidfirst.CheckoutOffer;
import io.yike.payments.provider.OfferedProvider;
import io.yike.payments.tariff.EditableTariff;
import io.yike.payments.tariff.Tariff;
import io.yike.payments.tariff.TariffChange;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderTariffController implements TariffsApi {

    /// A threshold that no basket's total can exceed.
    private static final long NEVER_FREE = Long.MAX_VALUE;

    private final OfferedProvider provider;
    private final CheckoutOffer checkouts;
    private final EditableTariff<Terms> tariff;
    private final CurrentCaller currentCaller;
    private final String currency;
    private final PriceDelivery priceDelivery;
    private final Clock clock;

    OrderTariffController(
            EditableTariff<Terms> tariff,
            CurrentCaller currentCaller,
            OfferedProvider provider,
            CheckoutOffer checkouts,
            OrderSettings settings,
            PriceDelivery priceDelivery,
            Clock clock) {
        this.priceDelivery = priceDelivery;
        this.clock = clock;
        this.tariff = tariff;
        this.currentCaller = currentCaller;
        this.currency = settings.currency();
        this.provider = provider;
        this.checkouts = checkouts;
    }

    @Override
    public ResponseEntity<OfferedPaymentMethodsJson> getPaymentMethods() {
        return ResponseEntity.ok(new OfferedPaymentMethodsJson(true, provider.isConfigured())
                .cashAtDoor(tariff.terms().takesCashAtDoor())
                .cardAtDoor(tariff.terms().takesCardAtDoor())
                .payee(checkouts.chosenPayee().map(WireValues::wireValue).orElse(null))
                .ways(checkouts.ways().stream().map(WireValues::wireValue).toList()));
    }

    @Override
    public ResponseEntity<DeliveryFeeEstimateJson> getDeliveryFee(Integer distanceMetres) {
        long fee = priceDelivery.estimate(distanceMetres, clock.instant()).amount();
        long freeAbove = tariff.terms().fee().freeAbove();
        long minimum = tariff.terms().minimum();
        return ResponseEntity.ok(new DeliveryFeeEstimateJson(new MoneyJson(fee, currency))
                .freeAbove(freeAbove == NEVER_FREE ? null : new MoneyJson(freeAbove, currency))
                .minimumOrder(minimum == 0 ? null : new MoneyJson(minimum, currency)));
    }

    @Override
    public ResponseEntity<OrderTariffJson> getOrderTariff() {
        currentCaller.get().require(Role.OPERATOR);
        return response(tariff.read());
    }

    @Override
    public ResponseEntity<OrderTariffJson> saveOrderTariff(String ifMatch, OrderTariffTermsJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        return response(tariff.save(terms(request), request.getCurrency(), ifMatch, caller.subject()));
    }

    @Override
    public ResponseEntity<OrderTariffChangePageJson> listOrderTariffChanges(
            @Nullable String cursor, @Nullable Integer limit) {
        currentCaller.get().require(Role.OPERATOR);
        Page<TariffChange<Terms>> page = tariff.changes(cursor, limit);
        return ResponseEntity.ok(new OrderTariffChangePageJson(page.map(change -> new OrderTariffChangeJson(
                        change.version(),
                        change.changedBy(),
                        WireValues.time(change.changedAt()),
                        view(change.before(), change.currency()),
                        view(change.after(), change.currency()))))
                .nextCursor(page.nextCursor()));
    }

    private ResponseEntity<OrderTariffJson> response(Tariff<Terms> current) {
        TariffChange<Terms> saved = current.saved();
        var body = new OrderTariffJson(
                view(current.terms(), currency),
                current.version(),
                saved == null ? OrderTariffJson.SourceEnum.SETTINGS : OrderTariffJson.SourceEnum.SAVED,
                current.settingsChanged());
        return ResponseEntity.ok()
                .eTag(EntityTag.of(current.version()))
                .body(
                        saved == null
                                ? body
                                : body.changedBy(saved.changedBy()).changedAt(WireValues.time(saved.changedAt())));
    }

    /// Converts the request to terms. A missing optional term keeps its current value, because clients of earlier
    /// releases send none.
    private Terms terms(OrderTariffTermsJson request) {
        Terms current = tariff.read().terms();
        OrderTariffFeeJson fee = request.getFee();
        OrderTariffCancellationJson cancellation = request.getCancellation();
        return new Terms(
                new OrderSettings.Fee(
                        fee.getBase(),
                        fee.getBaseMetres(),
                        fee.getPerKilometre(),
                        LocalTime.parse(fee.getNightFrom()),
                        LocalTime.parse(fee.getNightUntil()),
                        fee.getNightPercent(),
                        Objects.requireNonNullElse(fee.getFreeAbove(), NEVER_FREE)),
                new OrderSettings.Cancelling(
                        cancellation.getPercentOfGoods(),
                        cancellation.getAtMost(),
                        Duration.ofSeconds(cancellation.getLaterAtMostSeconds())),
                Objects.requireNonNullElse(request.getCommissionBasisPoints(), current.commission()),
                Objects.requireNonNullElse(request.getMinimumOrder(), current.minimum()),
                Objects.requireNonNullElse(request.getCashAtDoor(), current.takesCashAtDoor()),
                Objects.requireNonNullElse(request.getCardAtDoor(), current.takesCardAtDoor()));
    }

    private static OrderTariffTermsJson view(Terms terms, String currency) {
        OrderSettings.Fee fee = terms.fee();
        OrderSettings.Cancelling cancelling = terms.cancelling();
        return new OrderTariffTermsJson(
                        currency,
                        new OrderTariffFeeJson(
                                        fee.base(),
                                        fee.baseMetres(),
                                        fee.perKilometre(),
                                        fee.nightFrom()
                                                .truncatedTo(ChronoUnit.MINUTES)
                                                .toString(),
                                        fee.nightUntil()
                                                .truncatedTo(ChronoUnit.MINUTES)
                                                .toString(),
                                        fee.nightPercent())
                                .freeAbove(fee.freeAbove() == NEVER_FREE ? null : fee.freeAbove()),
                        new OrderTariffCancellationJson(
                                cancelling.percentOfGoods(),
                                cancelling.atMost(),
                                cancelling.laterAtMost().toSeconds()))
                .commissionBasisPoints(terms.commission())
                .minimumOrder(terms.minimum())
                .cashAtDoor(terms.takesCashAtDoor())
                .cardAtDoor(terms.takesCardAtDoor());
    }
}
