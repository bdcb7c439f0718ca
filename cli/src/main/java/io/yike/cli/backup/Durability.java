package io.yike.cli.backup;

import io.yike.cli.DatabaseAddress;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The lines of `yike doctor` about commits that PostgreSQL can lose or has lost.
public final class Durability {

    private static final String WARNINGS = """
            SELECT 'PostgreSQL can lose acknowledged commits: ' || risk || '; see docs/operate/backup.md'
            FROM commit_risk() AS risk WHERE risk IS NOT NULL
            UNION ALL
            SELECT 'commits may be lost: ' || cause || '; stop all services and run yike after-restore'
            FROM database_gap WHERE handled_at IS NULL
            """;

    private Durability() {}

    /// Returns the durability lines for `yike doctor`. Each database is queried, because a role or database may
    /// override the server's settings.
    public static List<String> describe(Map<String, DatabaseAddress> databases) throws SQLException {
        var servicesByWarning = new LinkedHashMap<String, List<String>>();
        try (var sessions = Sessions.open(databases)) {
            for (var each : sessions.byService().entrySet()) {
                var warnings = each.getValue().has("database_gap")
                        ? each.getValue().texts(WARNINGS)
                        : List.of("PostgreSQL's durability is not checked until this release has started");
                warnings.forEach(warning -> servicesByWarning
                        .computeIfAbsent(warning, _ -> new ArrayList<>())
                        .add(each.getKey()));
            }
        }
        if (servicesByWarning.isEmpty()) {
            return List.of("ok    PostgreSQL's commits are durable, and no service has noticed a loss");
        }
        return servicesByWarning.entrySet().stream()
                .map(each -> "WARN  %s (%s)"
                        .formatted(
                                each.getKey(),
                                each.getValue().size() == databases.size()
                                        ? "all databases"
                                        : String.join(", ", each.getValue())))
                .toList();
    }
}
