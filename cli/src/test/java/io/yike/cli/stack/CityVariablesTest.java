package io.yike.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.cli.settings.InvalidSettings;
import io.yike.cli.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CityVariablesTest {

    private static final String SETTINGS = """
            city: {name: Ningbo, country: CN, currency: CNY, zone: Asia/Shanghai}
            server.public-url: https://ningbo.example.org
            checkout: {ways: [wechat_jsapi, stripe], seller: Ningbo Market}
            wechat.app: wx0123456789abcdef
            wechat-pay:
              merchant: 1900000001
              serial: 5A
              private-key: keys/merchant.pem
              public-key: keys/wechat.pem
              public-key-id: PUB_KEY_ID_1
            aliyun: {key-id: LTAI1, sign-name: Market}
            templates:
              sms: {code: SMS_1, code.en: SMS_2, order-ready: SMS_3 place}
            """;
    private static final String SECRETS = """
            wechat-pay=0123456789abcdef0123456789abcdef
            wechat=app-secret
            aliyun=access-secret
            stripe=stripe-key
            stripe-order=of-orders
            stripe-booking=of-bookings
            stripe-recycling=of-pickups
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "YIKE_WECHATPAY_API_V3_KEY, ORDER BOOKING RECYCLING",
        "YIKE_WECHATPAY_PRIVATE_KEY, ORDER BOOKING RECYCLING",
        "YIKE_STRIPE_KEY, ORDER BOOKING RECYCLING",
        "YIKE_WECHAT_SECRET, IDENTITY WEBHOOK",
        "YIKE_ALIYUN_SECRET, IDENTITY WEBHOOK",
        "YIKE_PUSH_PRIVATE_KEY, WEBHOOK"
    })
    void givesASecretOnlyToTheServicesThatUseIt(String variable, String services) throws IOException {
        CityVariables city = city(SECRETS);

        assertThat(Arrays.stream(Service.values())
                        .filter(service -> of(city, service).containsKey(variable))
                        .map(Service::name))
                .containsExactly(services.split(" ", -1));
    }

    @Test
    void resolvesKeyFilesAndSelectsEachServicesTemplatesAndSigningSecret() throws IOException {
        CityVariables city = city(SECRETS);

        assertThat(of(city, Service.BOOKING))
                .containsEntry(
                        "YIKE_WECHATPAY_PRIVATE_KEY",
                        folder.resolve("keys/merchant.pem").toString())
                .containsEntry("YIKE_STRIPE_NOTICE_SECRET", "of-bookings");
        assertThat(of(city, Service.IDENTITY))
                .containsEntry("YIKE_ALIYUN_CODE_TEMPLATE", "SMS_1")
                .containsEntry("SPRING_APPLICATION_JSON", "{\"yike.messages.templates.sms.code.en\":\"SMS_2\"}");
        assertThat(of(city, Service.WEBHOOK))
                .containsEntry("YIKE_PUSH_CONTACT", "https://ningbo.example.org")
                .containsEntry(
                        "SPRING_APPLICATION_JSON", "{\"yike.messages.templates.sms.order-ready\":\"SMS_3 place\"}");
        assertThatThrownBy(city.settings()::requireReadableKeys)
                .hasMessageContaining("wechat-pay.private-key names " + folder.resolve("keys/merchant.pem"));
    }

    /// With any other contact, webhook-service does not start.
    @Test
    void givesPushAnHttpsContactWhereThePublicUrlIsPlainHttp() throws IOException {
        Secrets secrets = city(SECRETS).secrets();
        Files.writeString(
                folder.resolve(Settings.FILE), SETTINGS.replace("https://ningbo.example.org", "http://127.0.0.1:8080"));

        assertThat(of(new CityVariables(Settings.read(folder, Map.of()), secrets, Map.of()), Service.WEBHOOK))
                .containsEntry("YIKE_PUSH_CONTACT", "https://127.0.0.1:8080");
    }

    @Test
    void generatesThePushKeyOnce() throws IOException {
        String key = of(city(SECRETS), Service.WEBHOOK).getOrDefault("YIKE_PUSH_PRIVATE_KEY", "");

        assertThat(Base64.getUrlDecoder().decode(key)).hasSize(32);
        assertThat(Secrets.in(folder.resolve(Secrets.FILE)).pushKey()).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({
        "stripe-order=, ORDER, needs the key stripe-order",
        "wechat=, IDENTITY, needs the key wechat",
        "aliyun=, WEBHOOK, needs the key aliyun",
        "wechat-pay=too-short, ORDER, must be the APIv3 key of 32 characters"
    })
    void namesASecretThatIsMissingOrMalformed(String line, Service service, String message) throws IOException {
        CityVariables city = city(SECRETS + line);

        assertThatThrownBy(() -> of(city, service))
                .isInstanceOf(InvalidSettings.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("too-short");
    }

    @Test
    void givesThePrinterAccountToWebhookServiceOnly() throws IOException {
        String printers = SETTINGS + "yilianyun.client-id: 1000000001\n";
        String secrets = SECRETS + "yilianyun=application-secret\n";

        assertThat(of(city(printers, secrets), Service.WEBHOOK))
                .containsEntry("YIKE_YILIANYUN_CLIENT_ID", "1000000001")
                .containsEntry("YIKE_YILIANYUN_SECRET", "application-secret");
        assertThat(of(city(printers, secrets), Service.STORE).keySet()).noneMatch(name -> name.contains("YILIANYUN"));
        assertThatThrownBy(() -> of(city(printers, SECRETS), Service.WEBHOOK))
                .hasMessageContaining("needs the key yilianyun");
    }

    @Test
    void needsOnlyTheMiniProgramsSecretWithoutAServiceAccount() throws IOException {
        String settings = SETTINGS + "wechat.mini-app: wx0123456789abcdef\n";
        CityVariables city = city(settings, SECRETS.replace("wechat=", "wechat-mini="));

        assertThat(Service.values())
                .filteredOn(service -> of(city, service).containsKey("YIKE_WECHAT_MINI_SECRET"))
                .containsExactlyInAnyOrder(Service.IDENTITY, Service.ORDER, Service.BOOKING, Service.RECYCLING);
        assertThat(of(city, Service.GATEWAY)).containsKey("YIKE_WECHAT_MINI_APP");
        assertThatThrownBy(() -> of(city(settings, SECRETS), Service.IDENTITY))
                .hasMessageContaining("needs the key wechat-mini");
    }

    @Test
    void givesTheTtLockAccountToBookingServiceOnly() throws IOException {
        String ttlock = SETTINGS + "ttlock: {client-id: abc, username: +8619900000000}\n";
        String secrets = SECRETS + "ttlock=client-secret\nttlock-password=app-password\n";

        assertThat(of(city(SECRETS), Service.BOOKING)).containsEntry("YIKE_LOCK_PROVIDER", "none");
        assertThat(of(city(ttlock, secrets), Service.BOOKING))
                .containsEntry("YIKE_LOCK_PROVIDER", "ttlock")
                .containsEntry("YIKE_TTLOCK_CLIENT_ID", "abc")
                .containsEntry("YIKE_TTLOCK_CLIENT_SECRET", "client-secret")
                .containsEntry("YIKE_TTLOCK_USERNAME", "+8619900000000")
                .containsEntry("YIKE_TTLOCK_PASSWORD", "app-password");
        assertThat(of(city(ttlock, secrets), Service.ORDER).keySet()).noneMatch(name -> name.contains("TTLOCK"));
        assertThatThrownBy(() -> of(city(ttlock, SECRETS), Service.BOOKING))
                .hasMessageContaining("needs the key ttlock");
        assertThatThrownBy(() -> of(city(ttlock + "locks.url: https://locks.example.org\n", secrets), Service.BOOKING))
                .hasMessageContaining("one lock provider");
    }

    private CityVariables city(String secrets) throws IOException {
        return city(SETTINGS, secrets);
    }

    private CityVariables city(String settings, String secrets) throws IOException {
        Files.writeString(folder.resolve(Settings.FILE), settings);
        Path file = Files.writeString(folder.resolve(Secrets.FILE), secrets);
        return new CityVariables(Settings.read(folder, Map.of()), Secrets.in(file), Map.of());
    }

    private static Map<String, String> of(CityVariables city, Service service) {
        return city.of(service, uri -> uri);
    }
}
