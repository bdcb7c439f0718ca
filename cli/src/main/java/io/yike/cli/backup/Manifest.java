package io.yike.cli.backup;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// The table of contents of a backup, stored as `manifest.json`. Readers ignore unknown fields.
///
/// @param format the format version, which rises only when an older release could not restore the file correctly
/// @param time the time of the databases' common snapshot
/// @param databases the databases by service name, such as `order-service`
/// @param entries every other entry of the file, by name
public record Manifest(
        int format,
        String release,
        Instant time,
        String city,
        String currency,
        Map<String, Database> databases,
        Map<String, Entry> entries) {

    static final int FORMAT = 1;
    static final String NAME = "manifest.json";

    /// One service's database.
    ///
    /// @param migrations file names, in the order in which they were applied
    /// @param sequences the last value of each sequence that has been used
    public record Database(List<String> migrations, List<Table> tables, Map<String, Long> sequences) {}

    /// One table, whose rows are an entry in the text format of PostgreSQL's `COPY`.
    public record Table(String name, List<String> columns, long rows) {

        String entry(String service) {
            return entry(service, name);
        }

        static String entry(String service, String table) {
            return "databases/" + service + "/" + table + ".copy";
        }
    }

    /// Size and checksum of an entry's uncompressed content.
    public record Entry(long bytes, String sha256) {}

    /// A one-line description for the console.
    public String summary() {
        long rows = databases.values().stream()
                .flatMap(database -> database.tables().stream())
                .mapToLong(Table::rows)
                .sum();
        return "%s (%s) as of %s, release %s, %d rows in %d databases"
                .formatted(city, currency, time, release, rows, databases.size());
    }
}
