package io.yike.kit.name;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BilingualNameTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            Padaria, ,       en, pt, Padaria
            Padaria, Bakery, pt, pt, Padaria
            Padaria, Bakery, en, pt, Bakery
            面包房,  Bakery, pt, zh, Bakery
            Bakery,  面包房, zh, zh, 面包房
            Bakery,  面包房, pt, en, Bakery
            """)
    void givesTheNameThatTheReaderCanRead(String first, String second, String reader, String city, String expected) {
        assertThat(new BilingualName(first, second).in(reader, city)).isEqualTo(expected);
    }
}
