package io.yike.dispatch.earnings;

import io.yike.contracts.dispatch.api.CourierTariffsApi;
import io.yike.contracts.dispatch.model.CourierTariffChangeJson;
import io.yike.contracts.dispatch.model.CourierTariffChangePageJson;
import io.yike.contracts.dispatch.model.CourierTariffJson;
import io.yike.contracts.dispatch.model.CourierTariffTermsJson;
import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.DispatchSettings.Pay;
import io.yike.kit.http.EntityTag;
import io.yike.kit.page.Page;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.tariff.EditableTariff;
import io.yike.payments.tariff.Tariff;
import io.yike.payments.tariff.TariffChange;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CourierTariffController implements CourierTariffsApi {

    private final EditableTariff<Pay> tariff;
    private final CurrentCaller currentCaller;
    private final String currency;

    CourierTariffController(EditableTariff<Pay> tariff, CurrentCaller currentCaller, DispatchSettings settings) {
        this.tariff = tariff;
        this.currentCaller = currentCaller;
        this.currency = settings.currency();
    }

    @Override
    public ResponseEntity<CourierTariffJson> getCourierTariff() {
        currentCaller.get().require(Role.OPERATOR);
        return response(tariff.read());
    }

    @Override
    public ResponseEntity<CourierTariffJson> saveCourierTariff(String ifMatch, CourierTariffTermsJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        return response(tariff.save(terms(request), request.getCurrency(), ifMatch, caller.subject()));
    }

    @Override
    public ResponseEntity<CourierTariffChangePageJson> listCourierTariffChanges(
            @Nullable String cursor, @Nullable Integer limit) {
        currentCaller.get().require(Role.OPERATOR);
        Page<TariffChange<Pay>> page = tariff.changes(cursor, limit);
        return ResponseEntity.ok(new CourierTariffChangePageJson(page.map(change -> new CourierTariffChangeJson(
                        change.version(),
                        change.changedBy(),
                        WireValues.time(change.changedAt()),
                        view(change.before(), change.currency()),
                        view(change.after(), change.currency()))))
                .nextCursor(page.nextCursor()));
    }

    private ResponseEntity<CourierTariffJson> response(Tariff<Pay> current) {
        TariffChange<Pay> saved = current.saved();
        var body = new CourierTariffJson(
                view(current.terms(), currency),
                current.version(),
                saved == null ? CourierTariffJson.SourceEnum.SETTINGS : CourierTariffJson.SourceEnum.SAVED,
                current.settingsChanged());
        return ResponseEntity.ok()
                .eTag(EntityTag.of(current.version()))
                .body(
                        saved == null
                                ? body
                                : body.changedBy(saved.changedBy()).changedAt(WireValues.time(saved.changedAt())));
    }

    private static Pay terms(CourierTariffTermsJson request) {
        return new Pay(request.getBase(), request.getBaseMetres(), request.getPerKilometre());
    }

    private static CourierTariffTermsJson view(Pay pay, String currency) {
        return new CourierTariffTermsJson(currency, pay.base(), pay.baseMetres(), pay.perKilometre());
    }
}
