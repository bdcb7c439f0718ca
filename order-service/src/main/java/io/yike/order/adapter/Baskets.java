package io.yike.order.adapter;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.model.BasketLineJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.KindJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.contracts.order.model.UnlistedGoodsJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.order.quoting.BasketProblems;
import io.yike.order.quoting.domain.BasketRefusal;
import io.yike.order.quoting.domain.BasketRules.BasketInput;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.ItemSource;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.quoting.domain.RequestedLine;
import io.yike.order.quoting.domain.StoreChoice;
import io.yike.order.quoting.domain.Substitution;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Converts the basket of a request to the domain.
final class Baskets {

    private Baskets() {}

    /// Returns the basket that a request describes.
    ///
    /// @param pricedBy whose prices apply; see [Buyers#pricedBy]
    static BasketInput input(
            PricedBy pricedBy,
            @Nullable KindJson kind,
            FulfilmentJson fulfilment,
            @Nullable UUID storeId,
            List<BasketLineJson> lines,
            @Nullable PriceJson discount,
            @Nullable GeoPointJson destination,
            @Nullable TimeWindowJson window,
            StoreChoice stores) {
        return new BasketInput(
                pricedBy,
                kind == null ? Kind.ROUTED : WireValues.constant(Kind.class, kind.getValue()),
                WireValues.constant(Fulfilment.class, fulfilment.getValue()),
                storeId,
                IntStream.range(0, lines.size())
                        .mapToObj(index -> line(lines.get(index), index))
                        .toList(),
                Wire.amountOrNull(discount),
                destination == null ? null : Wire.coordinate(destination),
                window == null ? null : window.getStart().toInstant(),
                window == null ? null : window.getEnd().toInstant(),
                stores);
    }

    private static RequestedLine line(BasketLineJson line, int index) {
        if (line.getWeightGrams() != null && line.getQuantity() != 1) {
            throw new ProblemException(
                    Problem.malformed("lines[" + index + "].quantity", "out_of_range", "must be 1 with weightGrams"));
        }
        var substitution = line.getSubstitution();
        Money lineTotal = Wire.amountOrNull(line.getTotal());
        Money unitPrice = Wire.amountOrNull(line.getUnitPrice());
        if (unitPrice == null && lineTotal != null) {
            unitPrice = new Money(Math.ceilDiv(lineTotal.amount(), line.getQuantity()), lineTotal.currency());
        }
        return new RequestedLine(
                line.getSku(),
                line.getName(),
                line.getQuantity(),
                unitPrice,
                line.getUnlisted() != null
                        ? Substitution.REFUSED
                        : substitution == null
                                ? Substitution.ALLOWED
                                : WireValues.constant(Substitution.class, substitution.getValue()),
                lineTotal,
                Wire.amountOrNull(line.getStorePriceAtMost()),
                line.getWeightGrams(),
                source(line, index));
    }

    private static @Nullable ItemSource source(BasketLineJson line, int index) {
        UnlistedGoodsJson unlisted = line.getUnlisted();
        if (unlisted == null) {
            return line.getSeenAtStoreId() == null ? null : new ItemSource(line.getSeenAtStoreId(), null);
        }
        if (line.getName() == null || line.getUnitPrice() == null) {
            String field = line.getName() == null ? "name" : "unitPrice";
            throw new ProblemException(
                    Problem.malformed("lines[" + index + "]." + field, "required", "is required for unlisted goods"));
        }
        return new ItemSource(
                line.getSeenAtStoreId(),
                new ItemSource.Unlisted(
                        Boolean.TRUE.equals(unlisted.getAgeCheck()),
                        Boolean.TRUE.equals(unlisted.getNeedsNoLicence())));
    }

    /// Refuses a coupon or a programme for a declared value, which nobody has checked.
    static void requireListedGoods(RequestedBasket requested) {
        if (requested.hasUnlistedGoods()) {
            throw BasketProblems.refused(new BasketRefusal(BasketRefusal.Rule.UNLISTED_NOT_POSSIBLE, "lines"));
        }
    }
}
