package io.yike.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CityFactsTest {

    @Test
    void keepsTheDefaultsOfEarlierReleases() {
        CityFacts city = read(Map.of());

        assertThat(city.currency().getCurrencyCode()).isEqualTo("CNY");
        assertThat(city.zone()).isEqualTo(ZoneId.of("Asia/Shanghai"));
        assertThat(city.centre()).isEmpty();
    }

    @Test
    void namesTheCityInTheReadersLanguage() {
        CityFacts city = read(Map.of("name", "Lisboa", "second-name", "Lisbon", "languages", "pt,en"));

        assertThat(city.nameIn("pt")).isEqualTo("Lisboa");
        assertThat(city.nameIn("en")).isEqualTo("Lisbon");
        assertThat(read(Map.of("name", "Porto")).nameIn("en")).isEqualTo("Porto");
    }

    @ParameterizedTest
    @CsvSource({"HUF, 2", "KWD, 3", "EUR, 2"})
    void countsMinorUnitsAsIso4217Does(String currency, int digits) {
        assertThat(read(Map.of("currency", currency)).currencyDigits()).isEqualTo(digits);
    }

    @ParameterizedTest
    @CsvSource({"US, true", "GB, false", "PT, false"})
    void usesTheCountrysClock(String country, boolean hasTwelveHours) {
        assertThat(read(Map.of("country", country)).usesTwelveHourClock()).isEqualTo(hasTwelveHours);
    }

    @Test
    void takesTheCentreFromTheBounds() {
        CityFacts city = read(Map.of("country", "jp", "currency", "jpy", "bounds", "35, 139, 36, 140"));

        assertThat(city.country()).isEqualTo("JP");
        assertThat(city.currencyDigits()).isZero();
        assertThat(city.centre()).contains(new CityFacts.Point(35.5, 139.5));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "country|Portugal",
                "currency|XXX",
                "zone|Lisbon",
                "languages|portuguese",
                "centre|141,8",
                "centre|NaN,8",
                "bounds|42,-8,41,-7",
                "datum|utm"
            })
    void namesTheKeyOfAnInvalidValue(String key, String value) {
        assertThatThrownBy(() -> read(Map.of(key, value))).hasMessageStartingWith(key + ": ");
    }

    private static CityFacts read(Map<String, String> settings) {
        return CityFacts.read(key -> settings.getOrDefault(key, ""));
    }
}
