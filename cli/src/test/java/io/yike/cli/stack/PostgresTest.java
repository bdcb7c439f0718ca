package io.yike.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.cli.commands.Console;
import io.yike.cli.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A city on a PostgreSQL that its settings name.
@Tag("extended")
class PostgresTest {

    private final Console console = new Console(System.out);

    @TempDir
    Path folder;

    @Test
    void createsItsDatabasesWithoutASuperuserAndLeavesThoseOfAnotherCityAlone() throws Exception {
        try (var host = Databases.open(Path.of(".."), new DataFolder(folder.resolve("host")), Map.of(), console)) {
            String url = Objects.requireNonNull(host.byService().get("city-service"))
                    .jdbcUrl()
                    .replaceFirst("/city$", "/postgres");
            String password = new DataFolder(folder.resolve("host")).secrets().get("postgresql");
            try (var connection = DriverManager.getConnection(url, "postgres", password);
                    var statement = connection.createStatement()) {
                statement.execute("CREATE ROLE admin LOGIN CREATEDB CREATEROLE PASSWORD 'of the admin'");
            }
            DataFolder porto = city("porto", url);

            for (int start = 0; start < 2; start++) {
                try (var databases = Databases.open(Path.of(".."), porto, Map.of(), console)) {
                    assertThat(databases.byService().values())
                            .hasSize(8)
                            .allMatch(database -> database.jdbcUrl().endsWith("/" + database.user()))
                            .allMatch(database -> database.user().startsWith("yike_"));
                }
                assertThatThrownBy(() -> Databases.open(Path.of(".."), city("braga", url), Map.of(), console))
                        .hasMessageContaining("postgresql.prefix");
            }
            Path settings = porto.of(Settings.FILE);
            Files.writeString(settings, Files.readString(settings).replaceFirst("postgresql:.*", ""));
            assertThatThrownBy(() -> Databases.open(Path.of(".."), porto, Map.of(), console))
                    .hasMessageContaining("postgresql.url is not set");
            assertThat(porto.of("postgresql")).doesNotExist();
        }
    }

    private DataFolder city(String name, String url) throws IOException {
        var data = new DataFolder(folder.resolve(name));
        data.create();
        Files.writeString(data.of(Settings.FILE), """
                city: {name: %s, country: PT, currency: EUR, zone: Europe/Lisbon}
                server: {public-url: "http://localhost"}
                postgresql: {url: "%s", user: admin}
                """.formatted(name, url));
        Files.writeString(data.of(Secrets.FILE), "postgresql=of the admin\n");
        return data;
    }
}
