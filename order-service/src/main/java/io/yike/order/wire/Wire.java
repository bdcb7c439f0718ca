package io.yike.order.wire;

import io.yike.contracts.order.model.GeoPointJson;
import io.yike.contracts.order.model.MoneyJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import org.jspecify.annotations.Nullable;

/// Amounts and places between the contract and the domain.
public final class Wire {

    private Wire() {}

    public static MoneyJson money(Money money) {
        return new MoneyJson(money.amount(), money.currency());
    }

    public static @Nullable MoneyJson moneyOrNull(@Nullable Money money) {
        return money == null ? null : money(money);
    }

    /// What a request names.
    public static @Nullable Money amountOrNull(@Nullable PriceJson price) {
        return price == null ? null : new Money(price.getAmount(), price.getCurrency());
    }

    public static GeoPointJson point(Coordinate coordinate) {
        return new GeoPointJson(coordinate.latitude(), coordinate.longitude()).datum(GeoPointJson.DatumEnum.WGS84);
    }

    /// Converted to WGS 84, once and here.
    public static Coordinate coordinate(GeoPointJson point) {
        GeoPointJson.DatumEnum datum = point.getDatum();
        Datum given = datum == null ? Datum.WGS84 : WireValues.constant(Datum.class, datum.getValue());
        return given.toWgs84(point.getLat(), point.getLng());
    }

    /// 422: a rule refuses the request.
    ///
    /// @param field what is at fault, as a path into the request
    public static ProblemException refused(String code, String title, @Nullable String field) {
        return new ProblemException(
                field == null
                        ? Problem.unprocessable(code, title)
                        : Problem.unprocessable(code, title, new FieldProblem(field, code, null)));
    }
}
