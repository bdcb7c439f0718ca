package io.yike.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.facts.Amount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {

    private static final String OSLO = """
            city:
              name: Oslo
              country: NO
              currency: NOK
              zone: Europe/Oslo
            server:
              public-url: https://oslo.example.org/
            """;

    @TempDir
    Path folder;

    @Test
    void readsValuesAsTheyWereTyped() throws IOException {
        var settings =
                read("\uFEFF" + OSLO.replace("\n", "\r\n") + "city.languages: [nb, en]\ntariffs.delivery-fee: 39,5");

        assertThat(settings.variables())
                .containsEntry("YIKE_COUNTRY", "NO")
                .containsEntry("YIKE_LANGUAGES", "nb,en")
                .containsEntry("YIKE_PUBLIC_URL", "https://oslo.example.org");
        assertThat(settings.minorUnits(Amount.DELIVERY_FEE)).isEqualTo(3950);
        assertThat(settings.minorUnits(Amount.COURIER_PAY)).isEqualTo(4000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "smtp: {hots: mail}|line 8: smtp.hots is not a setting (keys of this section: host,",
                "mail: {host: mail}|mail.host is not a setting (sections: city,",
                "server.port: 99999|server.port must be a port",
                "city.name: Bergen|city.name is already set in line 2",
                "city.bounds: 1,2|city.bounds: '1,2' is not",
                "smtp.host: mail|smtp.host needs smtp.from",
                "tariffs.delivery-fee: free|tariffs.delivery-fee must be an amount",
                "tariffs.delivery-fee: 1.000|tariffs.delivery-fee must have at most 2 decimals in NOK",
                "map.tiles: 'https://tiles.example/{z}/{x}'|map.tiles must be http or https URLs",
                "map.tiles: ['https://{s}.tiles.example/{z}/{x}/{y}', 'http://names.example/{z}/{x}/{y}']|needs map.credit",
                "map.streets: gone.osm.pbf|map.streets names",
                "checkout.ways: [paypal]|checkout.ways must be a list of wechat_jsapi,",
                "checkout.ways: [stripe]|checkout.ways needs checkout.seller",
                "checkout.ways: [alipay_wap]|alipay_wap in checkout.ways needs alipay.app",
                "checkout.ways: [wechat_h5]|wechat_h5 in checkout.ways needs the currency CNY",
                "wechat-pay.merchant: 1900000001|wechat-pay.merchant needs wechat.app",
                "wechat-pay.serial: 5A|wechat-pay.serial needs wechat-pay.private-key",
                "alipay.private-key: '-----BEGIN PRIVATE KEY'|must be the path of a key file, not the key itself",
                "templates.sms.code: SMS_1|templates.sms.code needs aliyun.key-id",
                "templates.wechat.order-ready: T1|templates.wechat.order-ready needs wechat.app",
                "templates.fax.order-ready: T1|write templates.sms.MOMENT or templates.wechat.MOMENT",
                "routing.engine: osrm|routing.url",
                "routing.driving-url: http://osrm.example|need the routing.engine osrm",
                "routing.engine: streets|needs an extract in map.streets",
                "postgresql.user: admin|postgresql.user needs postgresql.url",
                "smtp: [|invalid YAML"
            })
    void namesTheKeyOfABadSetting(String line, String message) {
        assertThatThrownBy(() -> read(OSLO + line).requireReadableStreets())
                .isInstanceOf(InvalidSettings.class)
                .hasMessageContaining(message);
    }

    @Test
    void readsAStoredFileWithTheSwitchForCouriersOffers() throws IOException {
        assertThat(read(OSLO + "orders.keep-offers-open: true").variables())
                .isEqualTo(read(OSLO).variables());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "checkout: {ways: [stripe], seller: Oslo AS%s}|checkout.payee|, payee: store",
                "server.address: 0.0.0.0%s|server.trusted-proxies|;server.trusted-proxies: 10.0.0.5/32",
                "rabbitmq: {addresses: [a, b]%s}|rabbitmq.quorum-queues|, quorum-queues: false",
                "postgresql.url: jdbc:postgresql://db/postgres%s|sslmode=verify-full|?sslmode=prefer"
            })
    void readsSettingsWithAnOpenChoiceButDoesNotStartWithThem(String line, String asked, String answer)
            throws IOException {
        assertThatThrownBy(read(OSLO + line.replace("%s", ""))::requireChoices).hasMessageContaining(asked);
        read(OSLO + line.replace("%s", answer.replace(';', '\n'))).requireChoices();
    }

    @Test
    void needsNoTlsForPostgresqlOnThisMachine() throws IOException {
        var settings = read(OSLO + "postgresql.url: jdbc:postgresql://127.0.0.1:5432,localhost:5433/postgres");

        assertThatCode(settings::requireChoices).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "http://localhost:8080, true",
        "http://127.0.0.1, true",
        "http://[::1]:8080, true",
        "https://yike.example.org:8443, true",
        "http://yike.example.org, false",
        "http://localhost.example.org, false",
        "http://192.168.1.2, false",
        "https://example.org/yike, false",
        "yike.example.org, false"
    })
    void acceptsPlainHttpOnLoopbackOnly(String url, boolean isAccepted) {
        assertThat(Setting.PUBLIC_URL.problem(url).isEmpty()).isEqualTo(isAccepted);
    }

    @Test
    void usesTheStreetsOfAnExtractUnlessAnotherEngineIsSet() throws IOException {
        String extract = "map.streets: city.osm.pbf\n";

        assertThat(read(OSLO).variables()).containsEntry("YIKE_ROUTING_ENGINE", "built-in");
        assertThat(read(OSLO + extract).variables()).containsEntry("YIKE_ROUTING_ENGINE", "streets");
        assertThat(read(OSLO + extract + "routing.engine: built-in").variables())
                .containsEntry("YIKE_ROUTING_ENGINE", "built-in");
    }

    @Test
    void reportsAValueThatTheEnvironmentOverrides() throws IOException {
        Files.writeString(folder.resolve(Settings.FILE), OSLO);

        var settings = Settings.read(folder, Map.of("YIKE_CITY_NAME", "Bergen", "YIKE_CURRENCY", "NOK"));

        assertThat(settings.city().name()).isEqualTo("Bergen");
        assertThat(settings.overrides())
                .containsExactly("YIKE_CITY_NAME in the environment overrides city.name in yike.yaml");
    }

    private Settings read(String text) throws IOException {
        Files.writeString(folder.resolve(Settings.FILE), text);
        return Settings.read(folder, Map.of());
    }
}
