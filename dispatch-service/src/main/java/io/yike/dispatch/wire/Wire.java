package io.yike.dispatch.wire;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.common.model.MoneyJson;
import io.yike.kit.jdbc.Row;
import io.yike.osm.Earth;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.sql.SQLException;
import java.util.Map;

/// Converts amounts and places between JSON or database rows and the domain.
public final class Wire {

    private Wire() {}

    public static MoneyJson money(Money money) {
        return new MoneyJson(money.amount(), money.currency());
    }

    public static GeoPointJson point(Coordinate coordinate) {
        return new GeoPointJson(coordinate.latitude(), coordinate.longitude()).datum(GeoPointJson.DatumEnum.WGS84);
    }

    /// Reads a coordinate from the `latitude` and `longitude` columns with this prefix.
    public static Coordinate coordinate(Row row, String prefix) throws SQLException {
        return new Coordinate(row.real(prefix + "latitude"), row.real(prefix + "longitude"));
    }

    /// Returns the SQL parameters `latitude`, `longitude` and `degrees` of the square that reaches this far from the
    /// point.
    public static Map<String, Double> square(Coordinate point, double metres) {
        return Map.of(
                "latitude",
                point.latitude(),
                "longitude",
                point.longitude(),
                "degrees",
                metres / Earth.METRES_PER_DEGREE);
    }

    /// Converts a request's point to WGS 84, which all other code assumes.
    public static Coordinate coordinate(GeoPointJson point) {
        return Datum.convert(point.getLat(), point.getLng(), point.getDatum());
    }
}
