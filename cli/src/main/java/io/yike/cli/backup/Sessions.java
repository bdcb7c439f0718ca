package io.yike.cli.backup;

import io.yike.cli.DatabaseAddress;
import java.sql.SQLException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// One [Session] per service.
record Sessions(SortedMap<String, Session> byService) implements AutoCloseable {

    static Sessions open(Map<String, DatabaseAddress> databases) throws SQLException {
        var sessions = new Sessions(new TreeMap<>());
        for (var database : databases.entrySet()) {
            try {
                sessions.byService.put(database.getKey(), Session.open(database.getValue()));
            } catch (SQLException e) {
                sessions.close();
                throw new SQLException(
                        "connecting to the database of " + database.getKey() + " failed: " + e.getMessage(), e);
            }
        }
        return sessions;
    }

    void execute(String sql) throws SQLException {
        for (var session : byService.values()) {
            session.execute(sql);
        }
    }

    void commit() throws SQLException {
        for (var session : byService.values()) {
            session.commit();
        }
    }

    void rollback() throws SQLException {
        for (var session : byService.values()) {
            session.rollback();
        }
    }

    @Override
    public void close() throws SQLException {
        for (var session : byService.values()) {
            session.close();
        }
    }
}
