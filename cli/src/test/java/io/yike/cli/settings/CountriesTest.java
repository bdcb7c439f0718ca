package io.yike.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountriesTest {

    @Test
    void takesTheZonesOfAnUnlistedCountryFromTheSystem(@TempDir Path folder) throws IOException {
        Path table = Files.writeString(
                folder.resolve("zone.tab"),
                "# comment\nLI\t+4709+00931\tEurope/Vaduz\nPT\t+3744-02540\tAtlantic/Azores\tAzores\n");

        assertThat(Countries.zones("LI", table)).containsExactly("Europe/Vaduz");
        assertThat(Countries.zones("PT", table)).containsExactly("Europe/Lisbon");
        assertThat(Countries.zones("LI", folder.resolve("absent"))).isEmpty();
    }

    @Test
    void listsOnlyZonesThatExist(@TempDir Path folder) {
        assertThat(Stream.of(Locale.getISOCountries())
                        .flatMap(country -> Countries.zones(country, folder.resolve("absent")).stream()))
                .contains("Pacific/Honolulu")
                .isSubsetOf(ZoneId.getAvailableZoneIds());
    }
}
