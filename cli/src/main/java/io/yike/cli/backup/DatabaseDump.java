package io.yike.cli.backup;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Writes one database into a backup, as the session's transaction sees it.
final class DatabaseDump {

    private final String service;
    private final Session session;
    private final List<String> tables;

    private DatabaseDump(String service, Session session, List<String> tables) {
        this.service = service;
        this.session = session;
        this.tables = tables;
    }

    /// Locks the tables against schema changes until the session ends. Ordinary writes continue.
    static DatabaseDump prepare(String service, Session session) throws SQLException {
        var tables = session.tables();
        if (!tables.isEmpty()) {
            session.execute("LOCK " + Session.quote(tables) + " IN ACCESS SHARE MODE");
        }
        return new DatabaseDump(service, session, tables);
    }

    String service() {
        return service;
    }

    /// True for a database of a release that deleted events once the broker had them.
    boolean lacksPublishedEvents() {
        return tables.contains("outbox_event") && !tables.contains("outbox_published");
    }

    Manifest.Database write(BackupWriter backup) throws SQLException, IOException {
        var written = new ArrayList<Manifest.Table>();
        for (var table : tables) {
            var columns = session.texts("""
                    SELECT attname FROM pg_attribute
                    WHERE attrelid = CAST(? AS regclass) AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
                    ORDER BY attnum
                    """, Session.quote(table));
            try (var out = backup.entry(Manifest.Table.entry(service, table))) {
                long rows = session.copy()
                        .copyOut("COPY %s (%s) TO STDOUT".formatted(Session.quote(table), Session.quote(columns)), out);
                written.add(new Manifest.Table(table, columns, rows));
            }
        }
        // Sequences are read outside the snapshot, so a value may be too high. That only leaves unused
        // numbers.
        var sequences = new TreeMap<String, Long>();
        for (var name : session.texts(
                "SELECT sequencename FROM pg_sequences WHERE schemaname = current_schema() AND last_value IS NOT NULL")) {
            sequences.put(
                    name,
                    Long.valueOf(session.texts("SELECT last_value FROM " + Session.quote(name))
                            .getFirst()));
        }
        List<String> migrations = tables.contains(Session.HISTORY)
                ? session.texts("SELECT script FROM " + Session.HISTORY
                        + " WHERE success AND type NOT IN ('SCHEMA', 'BASELINE') ORDER BY installed_rank")
                : List.of();
        return new Manifest.Database(migrations, written, sequences);
    }
}
