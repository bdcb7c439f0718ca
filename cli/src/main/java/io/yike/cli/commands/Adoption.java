package io.yike.cli.commands;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.FolderKind;
import io.yike.cli.stack.Narrator;
import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.json.JsonMapper;

/// Prepares the data of `yike up` when `yike init --adopt` turns it into a real city.
final class Adoption {

    private Adoption() {}

    /// Refuses sample data, whose orders would stay in the ledger, and whose ratings and projects would stay public.
    static void refuseSampleData(DataFolder data) throws StartFailed {
        Path city = data.of("demo").resolve("city.json");
        // The demo's steps that add such data begin with this word. The cleaning is only a service on offer.
        if (Files.exists(city)
                && JsonMapper.shared()
                        .readTree(city)
                        .path("done")
                        .valueStream()
                        .map(step -> step.asString(""))
                        .anyMatch(step -> step.startsWith("sample ") && !step.equals("sample cleaning"))) {
            throw new StartFailed(data.root() + " holds sample data, which would count in a real city's books."
                    + " Run `yike init` on an empty folder.");
        }
    }

    /// The currency of the stored amounts; empty if there are none. Earlier releases did not record it.
    ///
    /// @throws StartFailed if a stack runs on the folder, or the data has several currencies
    static Optional<String> currency(DataFolder data, Narrator narrator) throws IOException, StartFailed {
        var found = new TreeSet<String>();
        FolderKind.currency(data).ifPresent(found::add);
        try (var databases = Databases.open(DataOption.checkout(), data, Map.of(), narrator)) {
            if (databases.isCityRunning()) {
                throw new StartFailed("a stack runs on " + data.root() + "; stop it with `yike down` first");
            }
            for (var database : databases.byService().values()) {
                addCurrencies(database, found);
            }
        } catch (SQLException e) {
            throw new StartFailed("cannot read the data in " + data.root() + ": " + e.getMessage());
        }
        if (found.size() > 1) {
            throw new StartFailed(
                    "the data in " + data.root() + " has amounts in " + found + "; a city has one currency");
        }
        return found.stream().findAny();
    }

    /// Revokes what the demo printed or served: its clients and logins, the operator client's secret, and the
    /// key of its sandbox provider. Repeating this is harmless.
    ///
    /// @return how many clients and logins were disabled
    static int revokeDemoCredentials(DataFolder data, Narrator narrator) throws IOException, StartFailed {
        int disabled;
        try (var databases = Databases.open(DataOption.checkout(), data, Map.of(), narrator)) {
            disabled = disable(Objects.requireNonNull(databases.byService().get("identity-service")), demoIds(data));
        } catch (SQLException e) {
            throw new StartFailed("cannot disable the demo's logins in " + data.root() + ": " + e.getMessage());
        }
        data.secrets().remove("operator", "payment-provider");
        return disabled;
    }

    /// The ids of the demo's clients, and the names of its logins.
    private static List<String> demoIds(DataFolder data) throws IOException {
        var ids = new ArrayList<String>();
        Path city = data.of("demo").resolve("city.json");
        if (Files.exists(city)) {
            JsonMapper.shared()
                    .readTree(city)
                    .path("clients")
                    .forEach(client -> ids.add(client.path("id").asString("")));
        }
        Secrets.in(data.of("demo").resolve("platform.properties"))
                .find("clientId")
                .ifPresent(ids::add);
        return ids;
    }

    /// Disables the clients and users directly in the database. identity-service is not running, and must not
    /// accept these credentials even once when it starts.
    private static int disable(DatabaseAddress identity, List<String> ids) throws SQLException {
        if (ids.isEmpty()) {
            return 0;
        }
        int disabled = 0;
        try (var connection = DriverManager.getConnection(identity.jdbcUrl(), identity.user(), identity.password())) {
            for (String sql : List.of(
                    "UPDATE client SET disabled = true, version = version + 1 WHERE id = ANY (?)",
                    "UPDATE user_account SET disabled = true, version = version + 1 WHERE username = ANY (?)")) {
                try (var statement = connection.prepareStatement(sql)) {
                    statement.setArray(1, connection.createArrayOf("text", ids.toArray()));
                    disabled += statement.executeUpdate();
                }
            }
        }
        return disabled;
    }

    /// Collects the currencies of all stored amounts. Quotes are skipped, because earlier releases requested one
    /// in CNY at every start.
    private static void addCurrencies(DatabaseAddress database, Set<String> found) throws SQLException {
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var statement = connection.createStatement()) {
            var tables = new ArrayList<String>();
            try (var rows = statement.executeQuery("""
                    SELECT quote_ident(table_name) FROM information_schema.columns
                    WHERE table_schema = 'public' AND column_name = 'currency' AND table_name NOT LIKE 'quote%'""")) {
                while (rows.next()) {
                    tables.add(String.valueOf(rows.getString(1)));
                }
            }
            for (String table : tables) {
                try (var rows = statement.executeQuery(
                        "SELECT DISTINCT currency::text FROM " + table + " WHERE currency IS NOT NULL")) {
                    while (rows.next()) {
                        found.add(String.valueOf(rows.getString(1)));
                    }
                }
            }
        }
    }
}
