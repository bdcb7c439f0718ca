package io.yike.local.cli;

import io.yike.local.DatabaseAddress;
import io.yike.local.stack.DataFolder;
import io.yike.local.stack.Databases;
import io.yike.local.stack.FolderKind;
import io.yike.local.stack.Narrator;
import io.yike.local.stack.StartFailed;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Inspects the data of `yike up` before `yike init --adopt` turns it into a real city.
final class Adoption {

    private Adoption() {}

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

    /// Quotes do not count: earlier releases requested one in CNY at every start.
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
