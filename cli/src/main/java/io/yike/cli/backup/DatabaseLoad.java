package io.yike.cli.backup;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Fills one database from a backup, in the session's transaction. The role needs only to own the database.
final class DatabaseLoad {

    /// Creates Flyway's history table as Flyway does. Its rows come from the backup, so the service continues with
    /// the next migration.
    static final String CREATE_HISTORY = """
            CREATE TABLE flyway_schema_history (
                installed_rank integer       NOT NULL CONSTRAINT flyway_schema_history_pk PRIMARY KEY,
                version        varchar(50),
                description    varchar(200)  NOT NULL,
                type           varchar(20)   NOT NULL,
                script         varchar(1000) NOT NULL,
                checksum       integer,
                installed_by   varchar(100)  NOT NULL,
                installed_on   timestamp     NOT NULL DEFAULT now(),
                execution_time integer       NOT NULL,
                success        boolean       NOT NULL
            );
            CREATE INDEX flyway_schema_history_s_idx ON flyway_schema_history (success)
            """;

    /// Lists the schema's objects in the form that ALTER needs. It omits an extension's objects, which the
    /// restored tables use, and a column's sequence, which moves with its table.
    private static final String OBJECTS = """
            SELECT CASE WHEN object.type IN ('function', 'procedure', 'aggregate') THEN 'routine'
                        WHEN object.type = 'statistics object' THEN 'statistics' ELSE object.type END
                   || ' ' || object.identity
            FROM pg_depend AS member, pg_identify_object(member.classid, member.objid, 0) AS object
            WHERE member.refclassid = 'pg_namespace'::regclass AND member.refobjid = %s
              AND object.type NOT IN ('extension', 'default acl', 'publication namespace')
              AND NOT EXISTS (SELECT FROM pg_depend AS part
                              WHERE part.classid = member.classid AND part.objid = member.objid
                                AND (part.deptype = 'e' OR object.type = 'sequence' AND part.deptype IN ('a', 'i')))
            """.formatted(Session.SCHEMA);

    private static final String TRIGGERS = """
            SELECT format('ALTER TABLE %s %s TRIGGER %I', tgrelid::regclass, CAST(? AS text), tgname)
            FROM pg_trigger JOIN pg_class ON pg_class.oid = tgrelid
            WHERE NOT tgisinternal AND tgenabled = 'O' AND relnamespace =
            """ + Session.SCHEMA;

    /// Selects the constraints to drop while rows are loaded. Foreign keys would dictate an order of the tables,
    /// and old rows may break a NOT VALID constraint.
    private static final String FROM_DROPPED_CONSTRAINTS =
            " FROM pg_constraint WHERE (contype = 'f' OR NOT convalidated) AND conparentid = 0 AND connamespace = "
                    + Session.SCHEMA;

    private final String service;
    private final Session session;
    private final Activity activity;

    DatabaseLoad(String service, Session session, Activity activity) {
        this.service = service;
        this.session = session;
        this.activity = activity;
    }

    boolean hasData() throws SQLException {
        return !session.texts(OBJECTS).isEmpty();
    }

    /// Whether a service is connected.
    boolean isInUse() throws SQLException {
        return !session.texts("""
                        SELECT pid FROM pg_stat_activity
                        WHERE datname = current_database() AND usename = current_user AND application_name <> ?
                        """, Session.APPLICATION).isEmpty();
    }

    /// Moves the existing tables and other objects into a new schema.
    void moveAside(String schema) throws SQLException {
        var objects = session.texts(OBJECTS);
        session.execute("CREATE SCHEMA " + Session.quote(schema));
        for (var object : objects) {
            session.execute("ALTER " + object + " SET SCHEMA " + Session.quote(schema));
        }
    }

    /// Creates the schema and copies the rows into it.
    ///
    /// @param scripts the installed release's migrations by file name, which include all that the backed-up
    ///     database had
    /// @return how many events the service will publish again
    long load(Manifest.Database database, Map<String, String> scripts, BackupFile backup)
            throws SQLException, IOException {
        if (database.tables().isEmpty()) {
            return 0;
        }
        session.execute(CREATE_HISTORY);
        for (var migration : database.migrations()) {
            activity.checkCancelled();
            session.execute(inTransaction(Objects.requireNonNull(scripts.get(migration))));
            session.execute("SET CONSTRAINTS ALL IMMEDIATE");
        }

        // Disables the triggers during the copy, because the rows already contain what the triggers wrote.
        var enableTriggers = session.texts(TRIGGERS, "ENABLE");
        var addConstraints =
                session.texts("SELECT format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname,"
                        + " pg_get_constraintdef(oid))" + FROM_DROPPED_CONSTRAINTS);
        executeAll(session.texts(TRIGGERS, "DISABLE"));
        executeAll(session.texts("SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname)"
                + FROM_DROPPED_CONSTRAINTS));
        copyRows(database, backup);
        executeAll(addConstraints);
        executeAll(enableTriggers);
        for (var sequence : database.sequences().entrySet()) {
            session.texts(
                    "SELECT setval(id, ?) FROM to_regclass(?) AS id WHERE id IS NOT NULL",
                    sequence.getValue(),
                    Session.quote(sequence.getKey()));
        }
        long events = session.afterRestore();
        session.execute("ANALYZE " + Session.quote(session.tables()));
        return events;
    }

    /// Removes CONCURRENTLY from a migration. It is not allowed in a transaction, and an empty table does not need
    /// it.
    static String inTransaction(String migration) {
        return migration.replaceAll("(?i)(INDEX)\\s+CONCURRENTLY", "$1");
    }

    private void copyRows(Manifest.Database database, BackupFile backup) throws SQLException, IOException {
        var tables = session.tables();
        // Deletes the rows that migrations inserted, because the backup has them too.
        session.execute("TRUNCATE " + Session.quote(tables));
        for (var table : database.tables()) {
            if (!tables.contains(table.name())) {
                activity.note("warning: no migration of %s creates the table %s; its %d rows stay in the backup as %s"
                        .formatted(service, table.name(), table.rows(), table.entry(service)));
                continue;
            }
            try (var rows = backup.read(table.entry(service))) {
                session.copy()
                        .copyIn(
                                "COPY %s (%s) FROM STDIN"
                                        .formatted(Session.quote(table.name()), Session.quote(table.columns())),
                                rows);
            }
        }
    }

    private void executeAll(List<String> statements) throws SQLException, IOException {
        for (var statement : statements) {
            activity.checkCancelled();
            session.execute(statement);
        }
    }
}
