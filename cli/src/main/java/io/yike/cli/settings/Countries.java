package io.yike.cli.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/// The defaults that `yike init` suggests for a country.
public final class Countries {

    private static final Properties TABLE = load();

    private Countries() {}

    /// The currency of a country, which is given by its ISO 3166-1 alpha-2 code.
    public static Optional<String> currency(String country) {
        return Optional.ofNullable(Currency.getInstance(Locale.of("", country))).map(Currency::getCurrencyCode);
    }

    /// The country's main time zones. For a country that is not in the table, they come from the operating system,
    /// because the JDK does not know a zone's country. Empty if the system does not list them.
    public static List<String> zones(String country) {
        return zones(country, Path.of("/usr/share/zoneinfo/zone.tab"));
    }

    static List<String> zones(String country, Path zoneTab) {
        List<String> listed = row(country).skip(1).toList();
        if (!listed.isEmpty()) {
            return listed;
        }
        try {
            return Files.readAllLines(zoneTab).stream()
                    .map(line -> line.split("\t", -1))
                    .filter(columns -> columns.length > 2 && columns[0].equals(country))
                    .map(columns -> columns[2])
                    .filter(ZoneId.getAvailableZoneIds()::contains)
                    .toList();
        } catch (IOException notInstalled) {
            return List.of();
        }
    }

    /// The country's main language, then English.
    public static String languages(String country) {
        return row(country)
                .findFirst()
                .filter(language -> !language.equals("en"))
                .map(language -> language + ",en")
                .orElse("en");
    }

    private static Stream<String> row(String country) {
        return Stream.ofNullable(TABLE.getProperty(country)).flatMap(row -> Stream.of(row.split(" ", -1)));
    }

    private static Properties load() {
        try (var in = Objects.requireNonNull(Countries.class.getResourceAsStream("countries.properties"))) {
            var table = new Properties();
            table.load(in);
            return table;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
