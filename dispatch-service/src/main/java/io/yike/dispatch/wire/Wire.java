package io.yike.dispatch.wire;

import io.yike.contracts.dispatch.model.CourierPositionJson;
import io.yike.contracts.dispatch.model.GeoPointJson;
import io.yike.contracts.dispatch.model.MoneyJson;
import io.yike.dispatch.couriers.domain.Position;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.sql.SQLException;
import java.time.Instant;

/// Amounts and places between the contract and the domain.
public final class Wire {

    private Wire() {}

    public static MoneyJson money(Money money) {
        return new MoneyJson(money.amount(), money.currency());
    }

    public static GeoPointJson point(Coordinate coordinate) {
        return new GeoPointJson(coordinate.latitude(), coordinate.longitude()).datum(GeoPointJson.DatumEnum.WGS84);
    }

    public static CourierPositionJson position(Position position, Instant now) {
        return new CourierPositionJson(
                point(position.point()),
                WireValues.time(position.at()),
                position.age(now).toSeconds());
    }

    /// The place in the columns `prefix`latitude and `prefix`longitude.
    public static Coordinate coordinate(Row row, String prefix) throws SQLException {
        return new Coordinate(row.real(prefix + "latitude"), row.real(prefix + "longitude"));
    }

    /// Converted to WGS 84, once and here.
    public static Coordinate coordinate(GeoPointJson point) {
        GeoPointJson.DatumEnum datum = point.getDatum();
        Datum given = datum == null ? Datum.WGS84 : WireValues.constant(Datum.class, datum.getValue());
        return given.toWgs84(point.getLat(), point.getLng());
    }
}
