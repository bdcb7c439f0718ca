package io.yike.store.wire;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.store.model.CapabilityJson;
import io.yike.contracts.store.model.ItemUnitJson;
import io.yike.contracts.store.model.LicenceJson;
import io.yike.contracts.store.model.NoDeliveryReasonJson;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import org.jspecify.annotations.Nullable;

/// Converts places, money and enum values between JSON and the domain, and builds common errors.
public final class Wire {

    private Wire() {}

    public static Datum datum(String name) {
        return Datum.find(name)
                .orElseThrow(
                        () -> new ProblemException(Problem.malformed("datum", "not_allowed", "wgs84, gcj02 or bd09")));
    }

    public static Coordinate coordinate(GeoPointJson wire) {
        return Datum.convert(wire.getLat(), wire.getLng(), wire.getDatum());
    }

    public static GeoPointJson point(Coordinate point) {
        return new GeoPointJson(point.latitude(), point.longitude()).datum(GeoPointJson.DatumEnum.WGS84);
    }

    public static MoneyJson money(Money money) {
        return new MoneyJson(money.amount(), money.currency());
    }

    public static ItemUnitJson unit(boolean weighed) {
        return weighed ? ItemUnitJson.WEIGHT : ItemUnitJson.PIECE;
    }

    public static CapabilityJson capability(Enum<?> capability) {
        return CapabilityJson.fromValue(WireValues.wireValue(capability));
    }

    public static LicenceJson licence(Enum<?> licence) {
        return LicenceJson.fromValue(WireValues.wireValue(licence));
    }

    public static @Nullable NoDeliveryReasonJson noDeliveryReason(@Nullable Enum<?> reason) {
        return reason == null ? null : NoDeliveryReasonJson.fromValue(WireValues.wireValue(reason));
    }

    /// Returns the 412 problem for a request whose `If-Match` is out of date.
    public static ProblemException stale() {
        return new ProblemException(Problem.stale("resource"));
    }

    public static ProblemException refused(String field, String code, String title) {
        return new ProblemException(Problem.unprocessable(code, title, new FieldProblem(field, code, title)));
    }

    /// Refuses a change that excludes more orders for later than the caller has allowed.
    public static void requireConsent(int excludedOrders, @Nullable Integer cancelsAtMost) {
        if (excludedOrders > (cancelsAtMost == null ? 0 : cancelsAtMost)) {
            String advice = "Set cancelsAtMost to " + excludedOrders + " to move or end these orders";
            throw new ProblemException(Problem.conflict(
                    "orders_affected",
                    "The change excludes orders for later",
                    new FieldProblem("cancelsAtMost", "orders_affected", advice)));
        }
    }
}
