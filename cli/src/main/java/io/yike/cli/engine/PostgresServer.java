package io.yike.cli.engine;

import io.yike.cli.DatabaseAddress;
import io.yike.engines.Binaries;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/// A running PostgreSQL, and an account that may create databases and roles on it.
///
/// @param url JDBC URL of any database on it
public record PostgresServer(String url, String user, String password) {

    /// The minimum PostgreSQL version. The migrations use `WITHOUT OVERLAPS`, which came with it.
    public static final int VERSION = Binaries.POSTGRES_MAJOR;

    /// Makes a URL with several hosts select the primary. The driver would otherwise connect to the first host
    /// that responds, which may be a standby.
    public PostgresServer {
        if (url.matches("[^/]*//[^/]*,.*") && !url.contains("targetServerType=")) {
            url += (url.contains("?") ? "&" : "?") + "targetServerType=primary";
        }
    }

    /// Connects once.
    ///
    /// @throws SQLException if that fails, or the server is too old
    public void check() throws SQLException {
        try (var connection = connect(url, user, password)) {
            int version = connection.getMetaData().getDatabaseMajorVersion();
            if (version < VERSION) {
                throw new SQLException("it is version " + version + "; Yike needs " + VERSION + " or later");
            }
        }
    }

    /// How `CREATE DATABASE` copies its template.
    public enum Strategy {
        /// Through the buffer cache, of which each database then keeps 8 MB resident. This is the default.
        WAL_LOG,
        /// As files, which takes two checkpoints.
        FILE_COPY
    }

    /// Creates the database and the role that owns it, unless they exist.
    ///
    /// @param isShared whether the server has other users. There, an existing role with another password is an
    ///     error, since it probably belongs to another city; on our own server, its password is reset.
    public DatabaseAddress database(String name, String rolePassword, boolean isShared) throws SQLException {
        return database(name, rolePassword, isShared, Strategy.WAL_LOG);
    }

    public DatabaseAddress database(String name, String rolePassword, boolean isShared, Strategy strategy)
            throws SQLException {
        if (!name.matches("[a-z_]+")) {
            throw new IllegalArgumentException("not a plain name: " + name);
        }
        var address = address(name, rolePassword);
        try (var connection = connect(url, user, password);
                var statement = connection.createStatement()) {
            String login = " LOGIN PASSWORD " + statement.enquoteLiteral(rolePassword);
            if (!exists(connection, "SELECT 1 FROM pg_roles WHERE rolname = ?", name)) {
                statement.execute("CREATE ROLE \"" + name + "\"" + login);
            } else if (!isShared) {
                statement.execute("ALTER ROLE \"" + name + "\"" + login);
            }
            if (!exists(connection, "SELECT 1 FROM pg_database WHERE datname = ?", name)) {
                if (isShared) {
                    // An account that is not a superuser can only make a role a database's owner
                    // if it is a member of that role.
                    statement.execute("GRANT \"" + name + "\" TO CURRENT_USER");
                }
                // A server that was installed without a locale defaults to SQL_ASCII.
                String encoding =
                        isUtf8(connection, "template1") ? "" : " TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C'";
                statement.execute(
                        "CREATE DATABASE \"" + name + "\" OWNER \"" + name + "\" STRATEGY " + strategy + encoding);
            } else if (!isUtf8(connection, name)) {
                throw new SQLException(name + " exists, but its encoding is not UTF8. To convert it, restore a backup"
                        + " with another postgresql.prefix");
            }
            statement.execute("REVOKE ALL ON DATABASE \"" + name + "\" FROM PUBLIC");
        }
        if (isShared) {
            connect(address.jdbcUrl(), name, rolePassword).close();
        }
        return address;
    }

    /// Returns a database's address without connecting.
    public DatabaseAddress address(String name, String rolePassword) {
        return new DatabaseAddress(url.replaceFirst("(//[^/]+/)\\w+", "$1" + name), name, rolePassword);
    }

    /// The services' queries use `normalize` and the collation `pg_c_utf8`, which need this encoding.
    private static boolean isUtf8(Connection connection, String database) throws SQLException {
        return exists(
                connection,
                "SELECT 1 FROM pg_database WHERE datname = ? AND encoding = pg_char_to_encoding('UTF8')",
                database);
    }

    private static boolean exists(Connection connection, String query, String name) throws SQLException {
        try (var statement = connection.prepareStatement(query)) {
            statement.setString(1, name);
            return statement.executeQuery().next();
        }
    }

    private static Connection connect(String url, String user, String password) throws SQLException {
        var properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        properties.setProperty("connectTimeout", "3");
        properties.setProperty("socketTimeout", "60");
        return DriverManager.getConnection(url, properties);
    }

    /// Leaves out the password.
    @Override
    public String toString() {
        return url.replaceFirst(".*?//([^/]+)/.*", "$1");
    }
}
