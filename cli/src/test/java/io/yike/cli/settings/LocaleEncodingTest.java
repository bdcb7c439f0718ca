package io.yike.cli.settings;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocaleEncodingTest {

    private static final Map<String, String> VARIABLES = Map.of(
            "YIKE_CITY_NAME", "São Bento",
            "YIKE_ALIYUN_SIGN_NAME", "宁海社区",
            "YIKE_SMTP_PASSWORD", "密码",
            "SPRING_APPLICATION_JSON", "{\"text\":\"一刻\"}",
            "YIKE_COUNTRY", "CN");

    @Test
    void namesEachSettingThatTheCharacterSetLacksButNoValue() {
        assertThatThrownBy(() -> new LocaleEncoding(StandardCharsets.US_ASCII).requireEncodable(VARIABLES))
                .isInstanceOf(InvalidSettings.class)
                .hasMessageStartingWith("YIKE_SMTP_PASSWORD, a value under templates or services, aliyun.sign-name,"
                        + " city.name cannot be encoded")
                .hasMessageContainingAll("US-ASCII", "LC_ALL=C.UTF-8")
                .hasMessageNotContaining("密码");
    }

    @Test
    void acceptsWhatTheCharacterSetHas() {
        assertThatCode(() -> {
                    new LocaleEncoding(StandardCharsets.UTF_8).requireEncodable(VARIABLES);
                    new LocaleEncoding(StandardCharsets.ISO_8859_1).requireEncodable(Map.of("NAME", "São Bento"));
                    LocaleEncoding.current().requireEncodable(Map.of("NAME", "Porto"));
                })
                .doesNotThrowAnyException();
    }
}
