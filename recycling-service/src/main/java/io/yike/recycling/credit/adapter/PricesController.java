package io.yike.recycling.credit.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.recycling.api.PricesApi;
import io.yike.contracts.recycling.model.CurrentMaterialPriceJson;
import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.contracts.recycling.model.MaterialPriceJson;
import io.yike.contracts.recycling.model.MaterialPriceListJson;
import io.yike.contracts.recycling.model.NewMaterialPriceJson;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Capped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.credit.Prices;
import io.yike.recycling.credit.SetPrice;
import io.yike.recycling.credit.domain.Price;
import io.yike.recycling.wire.Wire;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PricesController implements PricesApi {

    private static final int MAX_LISTED = 200;
    private static final long MAX_PRICE = 1_000_000;

    private final Prices prices;
    private final SetPrice setPrice;
    private final RecyclingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    PricesController(
            Prices prices,
            SetPrice setPrice,
            RecyclingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.prices = prices;
        this.setPrice = setPrice;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<MaterialPriceJson> setPrice(String idempotencyKey, NewMaterialPriceJson request) {
        currentCaller.get().require(Role.OPERATOR);
        return idempotency.once(
                "setPrice",
                idempotencyKey,
                request,
                MaterialPriceJson.class,
                () -> ResponseEntity.created(URI.create("/v1/material-prices"))
                        .body(set(
                                request.getMaterial(),
                                request.getPerKilogram(),
                                perPiece(request),
                                request.getValidFrom().toInstant())));
    }

    /// Returns the requested deposit, or else that of the price which the new one follows.
    private @Nullable MoneyJson perPiece(NewMaterialPriceJson request) {
        if (request.getPerPiece() != null) {
            return request.getPerPiece();
        }
        Instant validFrom = request.getValidFrom().toInstant();
        return prices.find(Wire.material(request.getMaterial()), validFrom)
                .map(previous -> Wire.money(previous.perPiece()))
                .orElse(null);
    }

    @Override
    public ResponseEntity<MaterialPriceJson> setCurrentMaterialPrice(
            MaterialJson material, CurrentMaterialPriceJson sent) {
        currentCaller.get().require(Role.OPERATOR);
        var current = prices.find(Wire.material(material), clock.instant()).map(PricesController::json);
        CurrentMaterialPriceJson request = OmittedFields.keep(sent, current.orElse(null));
        return ResponseEntity.ok(set(material, request.getPerKilogram(), request.getPerPiece(), null));
    }

    private MaterialPriceJson set(
            MaterialJson material, MoneyJson perKilogram, @Nullable MoneyJson perPiece, @Nullable Instant validFrom) {
        var outcome = setPrice.set(
                Wire.material(material),
                amount(perKilogram, "perKilogram"),
                perPiece == null ? Money.zero(settings.currency()) : amount(perPiece, "perPiece"),
                validFrom);
        return switch (outcome) {
            case SetPrice.Answer.Set(Price price) -> json(price);
            case SetPrice.Answer.ValidFromPast _ ->
                throw Wire.unprocessable("valid_from_past", "The price must start in the future", "validFrom");
            case SetPrice.Answer.ValidFromNotLast _ ->
                throw Wire.unprocessable("valid_from_not_last", "A later price is already scheduled", "validFrom");
        };
    }

    private Money amount(MoneyJson amountJson, String field) {
        if (!amountJson.getCurrency().equals(settings.currency())) {
            throw Wire.unprocessable(
                    "currency_unknown", "Residents are credited in another currency", field + ".currency");
        }
        if (amountJson.getAmount() < 0) {
            throw Wire.unprocessable("price_negative", "The price must not be negative", field + ".amount");
        }
        if (amountJson.getAmount() > MAX_PRICE) {
            throw Wire.unprocessable(
                    "price_too_high", "The price must not exceed 1,000,000 minor units", field + ".amount");
        }
        return new Money(amountJson.getAmount(), amountJson.getCurrency());
    }

    @Override
    public ResponseEntity<MaterialPriceListJson> listPrices() {
        // The list is sorted by material, so one more price would not be its last.
        boolean isCut = prices.list(MAX_LISTED + 1).size() > MAX_LISTED;
        var listed = new Capped<>(prices.list(MAX_LISTED), isCut);
        return ResponseEntity.ok(
                new MaterialPriceListJson(listed.map(PricesController::json)).truncated(listed.truncated()));
    }

    private static MaterialPriceJson json(Price price) {
        return new MaterialPriceJson(
                        Wire.material(price.material()),
                        Wire.money(price.perKilogram()),
                        WireValues.time(price.validFrom()))
                .perPiece(price.perPiece().isZero() ? null : Wire.money(price.perPiece()))
                .validUntil(WireValues.timeOrNull(price.validUntil()));
    }
}
