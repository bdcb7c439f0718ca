package io.yike.benchmarks.store;

import io.yike.engines.TemporaryPostgres;
import io.yike.osm.Earth;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.registering.domain.Availability;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;

/// A baseline that uses PostgreSQL. A GiST index finds the nearest stores, and each row holds the store's availability
/// and stock.
final class SqlNearest extends NearestFirst {

    private static final String QUERY = """
            SELECT number FROM store
             WHERE place <@ box(point(?, ?), point(?, ?)) AND taking
               AND (SELECT bool_and(get_bit(stock, article) = 1) FROM unnest(CAST(? AS integer[])) AS article)
             ORDER BY place <-> point(?, ?) LIMIT ?""";

    private final TemporaryPostgres postgres;
    private final Connection connection;
    private final PreparedStatement query;

    SqlNearest(NationwideStores nation, List<IndexedStore> outlets) throws IOException, SQLException {
        super(nation, outlets);
        this.postgres = TemporaryPostgres.start("shared_buffers=512MB");
        this.connection = postgres.dataSource().getConnection();
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE store (number integer, taking boolean, place point, stock bytea STORAGE PLAIN)");
            PipedReader rows = new PipedReader(1 << 20);
            try (PipedWriter writer = new PipedWriter(rows)) {
                Thread.ofVirtual().start(() -> write(nation, outlets, writer));
                connection.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY store FROM STDIN", rows);
            }
            statement.execute("CREATE INDEX ON store USING gist (place)");
            statement.execute("VACUUM ANALYZE");
        }
        this.query = connection.prepareStatement(QUERY);
    }

    @Override
    int[] nearest(RankingRequest request, int limit) throws SQLException {
        Coordinate place = request.destination();
        Integer[] articles =
                request.needs().keySet().stream().map(NationwideStores::number).toArray(Integer[]::new);
        double x = place.longitude() * longitudeScale(place);
        double reach = NationwideStores.LONGEST_REACH_METRES / Earth.METRES_PER_DEGREE * 1.001;
        query.setDouble(1, x - reach);
        query.setDouble(2, place.latitude() - reach);
        query.setDouble(3, x + reach);
        query.setDouble(4, place.latitude() + reach);
        query.setArray(5, connection.createArrayOf("integer", articles));
        query.setDouble(6, x);
        query.setDouble(7, place.latitude());
        query.setInt(8, limit);
        IntStream.Builder numbers = IntStream.builder();
        try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                numbers.add(rows.getInt(1));
            }
        }
        return numbers.build().toArray();
    }

    @Override
    public void close() throws IOException, SQLException {
        connection.close();
        postgres.close();
    }

    private static void write(NationwideStores nation, List<IndexedStore> outlets, PipedWriter writer) {
        try (writer) {
            for (int i = 0; i < outlets.size(); i++) {
                IndexedStore indexedStore = outlets.get(i);
                Coordinate place = indexedStore.store().profile().point();
                boolean isAcceptingOrders = indexedStore.store().availability().state() == Availability.State.OPEN
                        && indexedStore.openOrders()
                                < indexedStore.store().profile().loadCap();
                writer.write(i + "\t" + isAcceptingOrders + "\t(" + place.longitude() * longitudeScale(place) + ","
                        + place.latitude() + ")\t\\\\x" + nation.stock(i) + "\n");
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /// Returns the longitude scale at the city's centre, which makes east and north distances comparable within the
    /// city.
    private static double longitudeScale(Coordinate place) {
        return Math.cos(Math.toRadians(2 * Math.rint(place.latitude() / 2)));
    }
}
