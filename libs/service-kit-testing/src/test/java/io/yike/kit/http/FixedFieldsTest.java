package io.yike.kit.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class FixedFieldsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            240.0                       | 240                    | true
            120                         | 240                    | false
            ["a", "b"]                  | ["b", "a"]             | true
            ["a", "a"]                  | ["b", "a"]             | false
            ["a", "b"]                  | ["a"]                  | false
            []                          | ''                     | true
            false                       | ''                     | true
            "a"                         | ''                     | false
            {"size": 1, "level": 2}     | {"size": 1}            | true
            {"size": 2}                 | {"size": 1}            | false
            "2026-11-23T18:00:00+08:00" | "2026-11-23T10:00:00Z" | true
            "2026-11-23T18:00:00Z"      | "2026-11-23T10:00:00Z" | false
            """)
    void comparesValuesAndNotTheirSpelling(String sent, String stored, boolean isSame) {
        JsonMapper json = JsonMapper.shared();

        assertThat(FixedFields.isSame(json.readTree(sent), json.readTree(stored)))
                .isEqualTo(isSame);
    }
}
