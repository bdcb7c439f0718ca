package io.yike.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.yike.cli.settings.Settings;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.FolderKind;
import io.yike.facts.Amount;
import io.yike.osm.ExtractWriter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("extended")
class InitCommandTest {

    @TempDir
    Path folder;

    private final StringWriter output = new StringWriter();

    @Test
    void takesDefaultsFromTheCountryAndTheExtract() throws IOException {
        Path extract = ExtractWriter.grid(41.15, -8.61, 11, 150).write(folder.resolve("porto.osm.pbf"));

        assertThat(init("--name", "Sé: d'Ouro #1", "--country", "pt", "--streets", extract.toString()))
                .isZero();

        var settings = Settings.read(data(), Map.of());
        assertThat(settings.variables())
                .containsEntry("YIKE_CITY_NAME", "Sé: d'Ouro #1")
                .containsEntry("YIKE_CURRENCY", "EUR")
                .containsEntry("YIKE_ZONE", "Europe/Lisbon")
                .containsEntry("YIKE_LANGUAGES", "pt,en")
                .containsEntry("YIKE_PUBLIC_URL", "http://localhost:8080");
        assertThat(settings.city().centre().orElseThrow().lng()).isCloseTo(-8.61, within(0.002));
        assertThat(settings.city().bounds().orElseThrow().contains(41.15, -8.61))
                .isTrue();
        assertThat(settings.streets().orElseThrow()).hasSameBinaryContentAs(extract);
        assertThat(Files.getPosixFilePermissions(data().resolve("secrets.properties")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(output.toString())
                .doesNotContain(new DataFolder(data()).secrets().get("operator"));
    }

    @ParameterizedTest
    @CsvSource({"CN, 400, gcj02", "PT, 250, wgs84", "JP, 300, wgs84", "KW, 500, wgs84"})
    void writesTariffsInTheCountrysCurrency(String country, long fee, String datum) throws IOException {
        assertThat(init("--name", "青芦", "--country", country)).isZero();

        var settings = Settings.read(data(), Map.of());
        assertThat(settings.minorUnits(Amount.DELIVERY_FEE)).isEqualTo(fee);
        assertThat(settings.city().datum()).isEqualTo(datum);
    }

    @Test
    void writesOnlyTheCitysFacts() throws IOException {
        assertThat(init("--name", "Porto", "--country", "PT")).isZero();

        assertThat(Files.readString(data().resolve(Settings.FILE)))
                .doesNotContainPattern("(?m)^(?!city:|server:|tariffs:)\\S+:\n(  #.*\n)*  [a-z]");
    }

    @ParameterizedTest
    @CsvSource({
        "--currency, euro, '--currency: ''euro'' is not an ISO 4217'",
        "--zone, Lisbon, --zone: ",
        "--public-url, http://porto.example.org, loopback address only",
        "--port, 0, --port: must be a port",
        "--streets, pom.xml, --streets: ",
        "--streets, gone.osm.pbf, there is no file"
    })
    void namesABadOptionAndWritesNothing(String option, String value, String message) {
        assertThat(init("--name", "Porto", "--country", "PT", option, value)).isEqualTo(Yike.FAILED);

        assertThat(output.toString()).contains(message);
        assertThat(data()).doesNotExist();
    }

    @Test
    void promptsAgainAfterABadAnswer() throws IOException {
        var prompts = new Prompts(new BufferedReader(new StringReader("many\n\n")), new PrintWriter(output), true);

        String port = prompts.value(
                "--port", null, "Port", Optional.of("8080"), text -> Integer.toString(Integer.parseInt(text)));

        assertThat(port).isEqualTo("8080");
        assertThat(output.toString()).contains("many").containsSubsequence("Port [8080]: ", "Port [8080]: ");
    }

    @Test
    void protectsARealCityFromASecondInitAndFromAWipe() throws IOException {
        assertThat(init("--name", "Porto", "--country", "PT")).isZero();
        String settings = Files.readString(data().resolve(Settings.FILE));

        assertThat(init("--name", "Braga", "--country", "PT")).isEqualTo(Yike.FAILED);
        assertThat(run("down", "--wipe")).isEqualTo(Yike.FAILED);

        assertThat(data().resolve(Settings.FILE)).hasContent(settings);
        assertThat(data().toFile().list()).containsExactlyInAnyOrder(Settings.FILE, "secrets.properties");
    }

    @Test
    void adoptsAFolderOfAnEarlierReleaseInTheCurrencyOfItsData() throws Exception {
        var earlier = new DataFolder(data());
        var console = new Console(System.out);
        try (var databases = Databases.open(Path.of("..").toAbsolutePath(), earlier, Map.of(), console)) {
            var orders = Objects.requireNonNull(databases.byService().get("order-service"));
            try (var connection = DriverManager.getConnection(orders.jdbcUrl(), orders.user(), orders.password());
                    var statement = connection.createStatement()) {
                statement.execute("CREATE TABLE orders AS SELECT 'EUR'::char(3) AS currency");
            }
            var identity = Objects.requireNonNull(databases.byService().get("identity-service"));
            try (var connection =
                            DriverManager.getConnection(identity.jdbcUrl(), identity.user(), identity.password());
                    var statement = connection.createStatement()) {
                statement.execute(Files.readString(
                        Path.of("../identity-service/src/main/resources/db/migration/V001__identity.sql")));
                statement.execute("""
                        INSERT INTO subject (id, kind, page_id, roles_from, created_at)
                        SELECT id, 'client', gen_random_uuid(), 'memberships', now() FROM unnest('{demo,own}'::text[]) id;
                        INSERT INTO client (id, name, secret_hash) SELECT id, id, 'hash' FROM subject""");
            }
        }
        Files.createDirectories(earlier.of("demo"));
        Files.writeString(earlier.of("demo").resolve("platform.properties"), "clientId=demo");
        String printed = earlier.secrets().get("operator");
        String secret = earlier.secrets().get("order-database");

        assertThat(FolderKind.of(earlier)).isEqualTo(FolderKind.UNKNOWN);
        assertThat(init("--name", "Porto", "--country", "PT")).isEqualTo(Yike.FAILED);
        assertThat(init("--adopt", "--name", "Porto", "--country", "PT", "--currency", "CNY"))
                .isEqualTo(Yike.FAILED);
        assertThat(output.toString()).contains("Add --adopt", "are in EUR");
        assertThat(init("--adopt", "--name", "Porto", "--country", "PT")).isZero();

        assertThat(FolderKind.of(earlier)).isEqualTo(FolderKind.CITY);
        assertThat(output.toString()).contains("Disabled 1 clients");
        assertThat(earlier.secrets().get("operator")).isNotEqualTo(printed);
        assertThat(FolderKind.currency(earlier)).contains("EUR");
        assertThat(earlier.secrets().get("order-database")).isEqualTo(secret);
    }

    @Test
    void refusesToAdoptSampleData() throws IOException {
        Path registry = Files.createDirectories(data().resolve("demo")).resolve("city.json");
        Files.writeString(registry, "{\"done\": [\"shared\", \"sample branding\"]}");

        assertThat(init("--adopt", "--name", "青芦", "--country", "CN")).isEqualTo(Yike.FAILED);

        assertThat(output.toString()).contains("holds sample data");
        assertThat(data().toFile().list()).containsExactly("demo");
    }

    @ParameterizedTest
    @CsvSource({"DE, true", "PT, false", "GB, false"})
    void warnsOfALanguageWithoutATranslation(String country, boolean warns) {
        assertThat(init("--name", "Town", "--country", country)).isZero();

        assertThat(output.toString().contains("translation: pages and messages are in English"))
                .isEqualTo(warns);
    }

    @Test
    void knowsEveryTranslationOfTheWebApps() {
        assertThat(Path.of("../pages/www/shared/texts").toFile().list())
                .containsExactlyInAnyOrderElementsOf(InitCommand.TRANSLATIONS.stream()
                        .map(code -> code + ".js")
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"US, America/Chicago", "uk, use GB", "USA, use US", "Germany, use DE", "XX, such as CN or PT"})
    void suggestsTheCountryCodeOrItsTimeZones(String country, String advice) {
        assertThat(init("--name", "Town", "--country", country)).isEqualTo(Yike.FAILED);

        assertThat(output.toString()).contains(advice);
    }

    @Test
    void refusesANameThatWasNotDecoded() {
        assertThat(init("--name", "S\uFFFDo Bento", "--country", "PT")).isEqualTo(Yike.FAILED);

        assertThat(output.toString()).contains("--name", "UTF-8");
        assertThat(data().resolve(Settings.FILE)).doesNotExist();
    }

    private Path data() {
        return folder.resolve("city");
    }

    private int init(String... options) {
        return run(Stream.concat(Stream.of("init"), Stream.of(options)).toArray(String[]::new));
    }

    private int run(String... arguments) {
        return Yike.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(Stream.concat(Stream.of(arguments), Stream.of("--data", data().toString()))
                        .toArray(String[]::new));
    }
}
