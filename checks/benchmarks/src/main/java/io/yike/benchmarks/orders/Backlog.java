package io.yike.benchmarks.orders;

import io.yike.cli.DatabaseAddress;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Creates orders scheduled for tomorrow, each with stock reserved at a store. The first is placed through the API. The
/// others are copies of its rows, because placing 100,000 would take almost an hour.
final class Backlog {

    private static final Duration SCHEDULED_WITHIN = Duration.ofSeconds(30);
    private static final List<String> SERVICES = List.of("order-service", "store-service");

    /// SQL that lists each table's writable columns and its order ID column. Referenced tables come first.
    private static final String TABLES = """
            SELECT c.table_name,
                   string_agg(quote_ident(c.column_name), ', ') FILTER (WHERE c.is_generated = 'NEVER' AND c.is_identity = 'NO'),
                   max(c.column_name) FILTER (WHERE c.column_name = 'order_id'
                                                 OR (c.column_name = 'id' AND c.table_name IN ('orders', 'deadline')))
              FROM information_schema.columns c
              JOIN information_schema.tables t USING (table_schema, table_name)
             WHERE table_schema = 'public' AND t.table_type = 'BASE TABLE'
             GROUP BY c.table_name
             ORDER BY c.table_name IN ('orders', 'routing') DESC
            """;

    private final StackAddresses stack;
    private final String firstOrderId;
    private int openOrderCount = 1;

    private Backlog(StackAddresses stack, String firstOrderId) {
        this.stack = stack;
        this.firstOrderId = firstOrderId;
    }

    /// Opens a store far from the load's destination, and places a pickup there, which needs no courier.
    static Backlog begin(StackAddresses stack) throws IOException, InterruptedException, SQLException {
        try (Connection connection = new Connection(stack.gateways(), Clock.systemUTC())) {
            ApiClient operator = new ApiClient(connection, stack.operator());
            JsonNode store = operator.post("/v1/stores", UUID.randomUUID().toString(), json("""
                    {"name": "Tomorrow", "address": "1 Lake Road", "point": {"lat": 30.25, "lng": 120.15},
                     "timeZone": "Asia/Shanghai", "reach": {"radiusMetres": 1000}, "loadCap": 10,
                     "hours": {"weekly": [
                       {"day": "monday", "opens": "00:00", "closes": "24:00"}, {"day": "tuesday", "opens": "00:00", "closes": "24:00"},
                       {"day": "wednesday", "opens": "00:00", "closes": "24:00"}, {"day": "thursday", "opens": "00:00", "closes": "24:00"},
                       {"day": "friday", "opens": "00:00", "closes": "24:00"}, {"day": "saturday", "opens": "00:00", "closes": "24:00"},
                       {"day": "sunday", "opens": "00:00", "closes": "24:00"}]}}
                    """), JsonNode.class)
                    .get();
            String path = "/v1/stores/" + store.path("id").asString();
            operator.put(path + "/availability", json("{\"state\": \"open\"}"), JsonNode.class)
                    .get();
            operator.put(
                            path + "/items/6901234567892",
                            json(
                                    "{\"name\": \"Oolong tea\", \"price\": {\"amount\": 650, \"currency\": \"CNY\"}, \"onHand\": 900000}"),
                            JsonNode.class)
                    .get();
            Instant start = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
            JsonNode order = new ApiClient(connection, stack.platform())
                    .post(
                            "/v1/orders",
                            UUID.randomUUID().toString(),
                            json("""
                            {"fulfilment": "pickup", "payment": {"method": "cash"},
                             "lines": [{"sku": "6901234567892", "quantity": 1, "unitPrice": {"amount": 650, "currency": "CNY"}}],
                             "destination": {"point": {"lat": 30.25, "lng": 120.15}, "address": "2 Lake Road"},
                             "recipient": {"name": "Gao Rui", "phone": "+8613800000000"},
                             "window": {"start": "%s", "end": "%s"}}
                            """.formatted(start, start.plus(1, ChronoUnit.HOURS))),
                            JsonNode.class)
                    .get();
            Backlog backlog = new Backlog(stack, order.path("orderId").asString());
            backlog.awaitSchedule();
            return backlog;
        }
    }

    private void awaitSchedule() throws SQLException, InterruptedException, IOException {
        Instant until = Instant.now().plus(SCHEDULED_WITHIN);
        DatabaseAddress stores = stack.database("store-service");
        try (var connection = DriverManager.getConnection(stores.jdbcUrl(), stores.user(), stores.password());
                Statement statement = connection.createStatement()) {
            while (Instant.now().isBefore(until)) {
                try (var rows = statement.executeQuery(
                        "SELECT 1 FROM routing WHERE state = 'scheduled' AND order_id = '" + firstOrderId + "'")) {
                    if (rows.next()) {
                        return;
                    }
                }
                Thread.sleep(100);
            }
        }
        throw new IOException("the order for tomorrow found no store within " + SCHEDULED_WITHIN.toSeconds() + " s");
    }

    /// Copies the first order's rows until this many orders are open.
    void growTo(int orders) throws SQLException {
        for (String service : SERVICES) {
            DatabaseAddress database = stack.database(service);
            try (var connection =
                            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                    Statement statement = connection.createStatement()) {
                for (String copy : copies(statement, orders)) {
                    statement.execute(copy);
                }
                statement.execute("ANALYZE");
            }
        }
        openOrderCount = orders;
    }

    /// Builds the INSERT statements. Each copy replaces the first digits of the order ID wherever it occurs in the row.
    private List<String> copies(Statement statement, int orders) throws SQLException {
        List<String> copies = new ArrayList<>();
        try (var tables = statement.executeQuery(TABLES)) {
            while (tables.next()) {
                if (tables.getString(3) != null) {
                    copies.add("""
                            WITH original AS MATERIALIZED (
                                SELECT to_jsonb(row)::text AS written FROM %1$s row WHERE row.%3$s::text = '%6$s')
                            INSERT INTO %1$s (%2$s)
                            SELECT %2$s
                              FROM original
                             CROSS JOIN generate_series(%4$d, %5$d) nth_copy
                             CROSS JOIN LATERAL jsonb_populate_record(NULL::%1$s,
                                replace(written, '%6$s', lpad(to_hex(nth_copy), 8, '0') || substr('%6$s', 9))::jsonb
                                    || CASE WHEN '%1$s' = 'deadline'
                                            THEN jsonb_build_object('token', gen_random_uuid()) ELSE '{}' END)
                            """.formatted(
                                    tables.getString(1),
                                    tables.getString(2),
                                    tables.getString(3),
                                    openOrderCount,
                                    orders - 1,
                                    firstOrderId));
                }
            }
        }
        return copies;
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }
}
