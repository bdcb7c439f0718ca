package io.yike.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PhoneNumbersTest {

    @ParameterizedTest
    @CsvSource({
        "CN, 13800000012, +8613800000012",
        "CN, １３８ ００００ ００１２, +8613800000012",
        "CN, 0086 138-0000-0012, +8613800000012",
        "CN, 86 13800000012, +8613800000012",
        "CN, 8613800000012, +8613800000012",
        "CN, ＋８６ １３８００００００１２, +8613800000012",
        "CN, \u202d+86 138\u200b0000\u00a00012\u202c, +8613800000012",
        "CN, 19400000012, +8619400000012",
        "CN, +8619400000012, +8619400000012",
        "CN, (021) 6234 5678, +862162345678",
        "CN, 400-820-8820, +864008208820",
        "CN, +351 912 000 001, +351912000001",
        "PT, 912 345 678, +351912345678",
        "JP, 090-1234-5678, +819012345678"
    })
    void parsesNumbersAsPeopleTypeThem(String country, String typed, String e164) {
        assertThat(new PhoneNumbers(country).toE164(typed)).contains(e164);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "12",
                "912 345 678",
                "138000000123456",
                "lin13800000012",
                "+86",
                "+861380000001",
                "+86138000000123",
                "+8612345678901",
                "+8611111111111",
                "+8621623456",
                "+999999999"
            })
    void rejectsTextThatIsNoNumberInTheCountry(String typed) {
        assertThat(new PhoneNumbers("CN").toE164(typed)).isEmpty();
    }

    @Test
    void dropsANationalPrefixBehindTheCountryCode() {
        assertThat(PhoneNumbers.callable("+86013800000000")).contains("+8613800000000");
        assertThat(PhoneNumbers.callable("+4402079460018")).contains("+442079460018");
        assertThat(PhoneNumbers.callable("+390236618300")).contains("+390236618300");
        assertThat(PhoneNumbers.callable("+868613800000000")).isEmpty();
    }

    @Test
    void showsTheCountryCodeOfForeignNumbersOnly() {
        var porto = new PhoneNumbers("PT");

        assertThat(porto.forDisplay("+351912345678")).isEqualTo("912 345 678");
        assertThat(porto.forDisplay("+8613800000012")).isEqualTo("+86 138 0000 0012");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CN | 想要药店，电话13800138000李姐 | 想要药店，电话…李姐
            CN | tel１３８ ００１３ ８０００ | tel…
            US | Call (410) 555-0123 or +351 912 345 678. | Call … or ….
            CN | 3号楼旁，7:00-21:00，2026-12-24 前 | 3号楼旁，7:00-21:00，2026-12-24 前
            """)
    void hidesPhoneNumbersInAText(String country, String text, String hidden) {
        assertThat(new PhoneNumbers(country).hideIn(text)).isEqualTo(hidden);
    }

    @ParameterizedTest
    @CsvSource({
        "CN, +8619200138000, PT, true",
        "CN, +351912345678, pt, true",
        "CN, +61491570006, PT, false",
        "CN, +61491570006, *, true",
        "US, +14105550123, PT, true",
        "US, +18762101234, PT, false"
    })
    void recognisesTheCountryOfANumber(String country, String number, String other, boolean isIn) {
        assertThat(new PhoneNumbers(country).isIn(number, List.of(other))).isEqualTo(isIn);
    }
}
