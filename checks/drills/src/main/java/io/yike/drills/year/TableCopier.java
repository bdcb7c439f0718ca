package io.yike.drills.year;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Writes the copies of a [HistoryPlan] into one database, as its superuser.
final class TableCopier {

    /// Ids that belong to one order, so that each copy needs its own.
    private static final Set<String> OWN_IDS = Set.of("id", "offer_id", "delivery_id", "journal_id", "entry_id");

    /// Ids of stores and couriers, which differ between the variants of a sample.
    private static final Set<String> PARTY_IDS =
            Set.of("store_id", "taken_at", "counter_store_id", "courier_id", "left_by");

    private static final String VARIANT = "lpad(to_hex(s.variant), 3, '0')";

    private record Column(String name, String type) {}

    private final Session session;
    private final HistoryPlan plan;

    TableCopier(Session session, HistoryPlan plan) throws SQLException {
        this.session = session;
        this.plan = plan;
        // Disables triggers and foreign keys. Hash joins keep the copied rows in time order, as in a real
        // table.
        session.execute("""
                set session_replication_role = replica; set enable_mergejoin = off; set jit = off;
                set work_mem = '256MB'; set maintenance_work_mem = '1GB'; set max_parallel_maintenance_workers = 0""");
        for (var statement : plan.statements()) {
            session.execute(statement);
        }
    }

    /// The id of a store or courier in the variant `s.variant`.
    static String variantOf(String id) {
        return "case when s.variant = 0 then %1$s else overlay(%1$s::text placing %2$s from 16)::uuid end"
                .formatted(id, VARIANT);
    }

    /// Leaves the samples' rows in the temporary table `sample_NAME`, and returns the number of rows
    /// written.
    long copy(CopiedTable table) throws SQLException {
        var columns = columns(table.name());
        session.execute("create temp table sample_%1$s as select s.sample, %2$s from sample s join %1$s t on %3$s"
                .formatted(
                        table.name(),
                        columns.stream()
                                .map(column -> inVariant(column) + " as " + column.name)
                                .collect(Collectors.joining(", ")),
                        table.link()));
        session.execute("analyze sample_" + table.name());
        return load(
                table.name(),
                "insert into %1$s (%2$s) select %3$s from copy c join sample_%1$s t using (sample) where c.age <= %4$s"
                        .formatted(
                                table.name(),
                                columns.stream().map(Column::name).collect(Collectors.joining(", ")),
                                columns.stream()
                                        .map(column -> table.overrides().getOrDefault(column.name, copied(column)))
                                        .collect(Collectors.joining(", ")),
                                plan.days(table.span())));
    }

    /// Runs an insert with the table's checks and indexes switched off in the catalog, so the schema stays
    /// as it is. `cluster` gives the table a new file, for which this transaction writes no WAL if
    /// `wal_level` is `minimal`.
    long load(String table, String insert) throws SQLException {
        var checks = "update pg_constraint set conenforced = %s where contype = 'c' and conrelid = '%s'::regclass";
        var key = session.texts("select indexrelid::regclass from pg_index where indisprimary and indrelid = '" + table
                + "'::regclass");
        session.execute("begin");
        session.execute(checks.formatted(false, table));
        session.execute(
                "cluster %1$s using %2$s; alter table %1$s set without cluster".formatted(table, key.getFirst()));
        session.execute("update pg_index set indisready = false, indisvalid = false where indrelid = '" + table
                + "'::regclass");
        long rows = session.execute(insert);
        session.execute(checks.formatted(true, table));
        session.execute("reindex table " + table);
        session.execute("commit");
        session.execute("select pg_stat_force_next_flush()");
        session.execute("analyze " + table);
        return rows;
    }

    /// Copies the rows of stores, items or couriers for every variant but the first.
    ///
    /// @param used a query for the rows `t` that the samples refer to
    /// @param changes arguments of `jsonb_build_object` for the columns that differ from the original
    long copyParties(String table, String used, String changes) throws SQLException {
        var names = columns(table).stream().map(Column::name).collect(Collectors.joining(", "));
        return session.execute("""
                insert into %1$s (%2$s) select %2$s from (
                    select copied.* from (%3$s) t, (select distinct variant from sample where variant > 0) s,
                        jsonb_populate_record(null::%1$s, to_jsonb(t) || jsonb_build_object(%4$s)) copied) copies
                on conflict do nothing""".formatted(table, names, used, changes));
    }

    private List<Column> columns(String table) throws SQLException {
        return session.texts("""
                select attname || ' ' || typname from pg_attribute join pg_type on pg_type.oid = atttypid
                where attrelid = '%s'::regclass and attnum > 0 and not attisdropped
                    and attgenerated = '' and attidentity = ''
                order by attnum""".formatted(table)).stream()
                .map(text -> text.split(" ", 2))
                .map(parts -> new Column(parts[0], parts[1]))
                .toList();
    }

    private static String inVariant(Column column) {
        if (column.type.equals("uuid") && PARTY_IDS.contains(column.name)) {
            return variantOf("t." + column.name);
        }
        var party = "regexp_replace(t.party, '((?:store|courier):.{15})...', '\\1' || " + VARIANT + ", 'g')";
        return column.name.equals("party")
                ? "case when s.variant = 0 then t.party else " + party + " end"
                : "t." + column.name;
    }

    private static String copied(Column column) {
        var original = "t." + column.name;
        return switch (column.type) {
            case "timestamptz" -> original + " + c.shift";
            case "date" -> "case when " + original + " is not null then c.day end";
            case "uuid" -> {
                if (column.name.equals("order_id")) {
                    yield "c.order_id";
                }
                yield OWN_IDS.contains(column.name)
                        ? "encode(c.prefix || substr(uuid_send(" + original + "), 9), 'hex')::uuid"
                        : original;
            }
            default -> original;
        };
    }
}
