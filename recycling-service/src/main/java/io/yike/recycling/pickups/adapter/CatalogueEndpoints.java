package io.yike.recycling.pickups.adapter;

import io.yike.contracts.recycling.model.NewPickupItemJson;
import io.yike.contracts.recycling.model.PickupItemJson;
import io.yike.contracts.recycling.model.PickupItemListJson;
import io.yike.contracts.recycling.model.PickupTermsJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.pickups.Catalogue;
import io.yike.recycling.pickups.ItemSearch;
import io.yike.recycling.pickups.domain.CatalogueItem;
import io.yike.recycling.pickups.domain.Condition;
import io.yike.recycling.pickups.domain.ItemKind;
import io.yike.recycling.pickups.domain.Terms;
import io.yike.recycling.pickups.wire.PickupWire;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// The API operations for the catalogue of items that crews collect.
@Component
class CatalogueEndpoints {

    private final Catalogue catalogue;
    private final RecyclingSettings settings;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    CatalogueEndpoints(Catalogue catalogue, RecyclingSettings settings, CurrentCaller currentCaller, Clock clock) {
        this.catalogue = catalogue;
        this.settings = settings;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    ResponseEntity<PickupItemJson> put(String itemCode, NewPickupItemJson request, @Nullable String ifMatch) {
        currentCaller.get().require(Role.OPERATOR);
        Map<Condition, Terms> terms = new EnumMap<>(Condition.class);
        for (int index = 0; index < request.getTerms().size(); index++) {
            PickupTermsJson given = request.getTerms().get(index);
            String field = "terms[" + index + "]";
            Condition condition =
                    WireValues.constant(Condition.class, given.getCondition().getValue());
            Money price = PickupWire.amount(given.getPrice(), settings.currency(), field + ".price");
            Money credit = PickupWire.amount(given.getCredit(), settings.currency(), field + ".credit");
            if (price.isPositive() && credit.isPositive()) {
                throw Wire.unprocessable(
                        "price_and_credit", "An item cannot have both a price and a credit", field + ".credit");
            }
            if (terms.put(condition, new Terms(price, credit)) != null) {
                throw Wire.unprocessable("terms_twice", "A condition has two sets of terms", field + ".condition");
            }
        }
        Optional<CatalogueItem> before = catalogue.findAny(itemCode);
        CatalogueItem item = new CatalogueItem(
                itemCode,
                Wire.names(
                        request.getName(),
                        request.getSecondName(),
                        before.map(CatalogueItem::secondName).orElse(null)),
                Wire.updatedText(
                        request.getPicture(), before.map(CatalogueItem::picture).orElse(null)),
                Wire.updatedText(
                        request.getKeywords(),
                        before.map(CatalogueItem::keywords).orElse(null)),
                WireValues.constant(ItemKind.class, request.getKind().getValue()),
                request.getLitres(),
                request.getWeightGrams(),
                request.getTwoPersons(),
                terms,
                null,
                before.map(CatalogueItem::version).orElse(0));
        if (ifMatch == null && before.isPresent() && before.get().retiredAt() == null) {
            // An equal item means that the request which created it is being repeated.
            return withETag(before.filter(item::equals)
                    .orElseThrow(() -> new ProblemException(
                            Problem.malformed("If-Match", "required", "must be the ETag of the existing item"))));
        }
        return withETag(catalogue
                .put(
                        item,
                        version -> ifMatch == null
                                ? version == item.version()
                                : version > 0 && EntityTag.matches(ifMatch, version))
                .orElseThrow(Wire::stale));
    }

    ResponseEntity<PickupItemJson> get(String itemCode) {
        return withETag(catalogue.findAny(itemCode).orElseThrow(Access::notFound));
    }

    ResponseEntity<PickupItemJson> retire(String itemCode) {
        currentCaller.get().require(Role.OPERATOR);
        return withETag(catalogue.retire(itemCode, clock.instant()).orElseThrow(Access::notFound));
    }

    ResponseEntity<PickupItemListJson> list(@Nullable String typed) {
        List<CatalogueItem> items = catalogue.list();
        return ResponseEntity.ok(
                new PickupItemListJson((typed == null || typed.isBlank() ? items : ItemSearch.find(typed, items))
                        .stream().map(PickupWire::json).toList()));
    }

    private static ResponseEntity<PickupItemJson> withETag(CatalogueItem item) {
        return ResponseEntity.ok().eTag(EntityTag.of(item.version())).body(PickupWire.json(item));
    }
}
