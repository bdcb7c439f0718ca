package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/// Tests sign-up by email, with the branding and the terms, in a city that has an SMTP server and no SMS provider.
@ServiceTest
@TestPropertySource(
        properties = {
            "YIKE_BOOTSTRAP_OPERATOR_SECRET=operator-secret",
            "YIKE_SERVICE_CLIENT_SECRET=service-secret",
            "YIKE_PAGES_CLIENT_SECRET=" + OAuthClient.PAGES_SECRET,
            "YIKE_PAGES_REDIRECT_URIS=" + OAuthClient.REDIRECT,
            "YIKE_CODE_SENDER_URL=",
            "YIKE_WECHAT_SECRET=",
            "YIKE_SMTP_HOST=127.0.0.1",
            "YIKE_SMTP_SECURITY=none",
            "YIKE_SMTP_USER=yike@porto.example",
            "YIKE_SMTP_PASSWORD=smtp-password",
            "YIKE_CITY_NAME=Porto",
            "YIKE_LANGUAGE_DIR=src/test/resources/languages",
            "YIKE_COUNTRY=PT",
            "YIKE_LANGUAGES=pt,en"
        })
class EmailSignUpIT {

    private static final Pattern CODE = Pattern.compile("[0-9]{6}");
    private static final GreenMail SMTP = new GreenMail(setup());

    @Autowired
    private ApiClient api;

    @Autowired
    private JdbcClient jdbc;

    private final String email = UUID.randomUUID() + "@example.org";

    private static ServerSetup setup() {
        ServerSetup setup = new ServerSetup(0, "127.0.0.1", "smtp");
        setup.setServerStartupTimeout(30_000);
        return setup;
    }

    @BeforeAll
    static void startSmtp() {
        SMTP.start();
        SMTP.setUser("yike@porto.example", "smtp-password");
    }

    @DynamicPropertySource
    static void port(DynamicPropertyRegistry settings) {
        settings.add("YIKE_SMTP_PORT", () -> SMTP.getSmtp().getPort());
    }

    @AfterAll
    static void stopSmtp() {
        SMTP.stop();
    }

    @Test
    void signsUpAndResetsThePasswordWithCodesFromEmails() throws Exception {
        OAuthClient browser = new OAuthClient(api.base());

        String signUp = OAuthClient.location(browser.submit("/login/sign-up", Map.of("contact", email)));
        MimeMessage first = mail(1);
        assertThat(first.getSubject()).isEqualTo("Porto: o seu código de verificação");
        assertThat(first.getFrom()[0].toString()).isEqualTo("Porto <yike@porto.example>");
        var weak = browser.submit(signUp, form(first, "123456789012"));
        assertThat(weak.body())
                .contains("fácil de adivinhar", "value=\"" + code(first) + "\"", "value=\"Ana\"")
                .doesNotContain("123456789012");
        assertThat(browser.submit(signUp, form(first, IdentityFixtures.PASSWORD))
                        .statusCode())
                .isEqualTo(307);
        assertThat(new OAuthClient(api.base()).login("pages", email)).isNotEmpty();

        String reset = OAuthClient.location(browser.submit("/login/password?lang=en", Map.of("contact", email)));
        MimeMessage second = mail(2);
        assertThat(second.getContent().toString()).contains("new password", "10 min", "Porto");
        browser.submit(reset, form(second, "another long password"));
        assertThat(new OAuthClient(api.base()).login("pages", email, "another long password"))
                .isNotEmpty();
    }

    @AfterEach
    void removeTheBranding() {
        operator()
                .withHeader("If-Match", api.get("/v1/branding").header("ETag"))
                .put("/v1/branding", """
                        {"name": null, "colour": null, "legalName": null, "policeFilingNumber": ""}""");
        operator().delete("/v1/branding/logo");
    }

    @Test
    void linksThePoliceFilingAndKeepsItIfAClientOmitsIt() {
        for (Map<String, String> edit :
                List.of(Map.of("policeFilingNumber", "京公网安备 11010802000001号"), Map.of("name", "清华园"))) {
            operator()
                    .withHeader("If-Match", api.get("/v1/branding").header("ETag"))
                    .put("/v1/branding", edit);
        }

        assertThat(api.get("/v1/branding").text("/policeFilingUrl"))
                .isEqualTo("https://beian.mps.gov.cn/#/query/webSearch?code=11010802000001");
        assertThat(new OAuthClient(api.base()).page("/login").body()).contains("beian.mps.gov.cn", "11010802000001号");
    }

    @Test
    void showsTheBrandingAsTextOnLoginPagesAndInEmails() throws Exception {
        String before = api.get("/v1/branding").header("ETag");
        Map<String, String> branding =
                Map.of("name", " <i>Bairro</i> ", "colour", "#FFEE00", "legalName", "A & B, CRL");
        ApiClient editor = operator().withHeader("If-Match", before);

        ApiResponse saved = editor.put("/v1/branding", branding);
        operator().put("/v1/branding/logo", BrandingFixtures.LOGO);
        operator().post("/v1/message-channels/test", Map.of("contact", Map.of("email", email)));

        assertThat(saved.text("/colour")).isEqualTo("#ffee00");
        assertThat(editor.put("/v1/branding", branding).header("ETag")).isEqualTo(saved.header("ETag"));
        assertThat(editor.put("/v1/branding", Map.of("name", "Other")).status()).isEqualTo(412);
        assertThat(new OAuthClient(api.base()).page("/login").body())
                .contains("&lt;i&gt;Bairro&lt;/i&gt;</title>", "/brand.css", "/logo.png", "A &amp; B, CRL")
                .doesNotContain("<i>");
        assertThat(((InternetAddress) mail(1).getFrom()[0]).getPersonal()).isEqualTo("<i>Bairro</i>");
        assertThat(MimeUtility.decode(mail(1).getRawInputStream(), "quoted-printable"))
                .asString(StandardCharsets.UTF_8)
                .contains("text/plain", "text/html", "<b>&lt;i&gt;Bairro", "#ffee00", "/logo.png", "A &amp; B");
        assertThat(api.as(Tokens.service())
                        .get("/v1/reach?party=" + IdentityFixtures.someParty("store"))
                        .text("/letterhead/footer"))
                .isEqualTo("A & B, CRL");
    }

    @Test
    void storesTheLargestLogoAndDocumentsThatTheContractAllows() {
        byte[] small = Base64.getDecoder().decode(BrandingFixtures.PNG);
        byte[] large = Arrays.copyOf(small, 1_050_000);
        System.arraycopy(small, 0, large, large.length - small.length, small.length);
        String appIcon = Base64.getEncoder().encodeToString(large);

        operator().put("/v1/branding/logo", Map.of("mark", BrandingFixtures.PNG, "appIcon", appIcon));

        assertThat(api.get("/v1/branding/logo").text("/appIcon")).hasSameSizeAs(appIcon);
        assertThat(publish(BrandingFixtures.legalTag(api), "条".repeat(50_000)).status())
                .isEqualTo(200);
        assertThat(publish(BrandingFixtures.legalTag(api), "条".repeat(50_001)).status())
                .isEqualTo(400);
    }

    @Test
    void refusesALogoThatIsNoCompletePng() {
        String cut = BrandingFixtures.PNG.substring(0, 80);
        for (String image : List.of(cut, "PHN2Zy8+", "=")) {
            assertThat(operator()
                            .put("/v1/branding/logo", Map.of("mark", BrandingFixtures.PNG, "appIcon", image))
                            .code())
                    .isEqualTo("logo_invalid");
        }
        assertThat(api.get("/v1/branding/logo").status()).isEqualTo(404);
    }

    @Test
    void keepsEveryVersionOfTheTermsAndRecordsTheOneThatWasShown() throws Exception {
        String outdated = BrandingFixtures.legalTag(api);
        String shown = publish(outdated, "First").text("/version");
        OAuthClient browser = new OAuthClient(api.base());
        String signUp = OAuthClient.location(browser.submit("/login/sign-up", Map.of("contact", email)));
        assertThat(browser.page(signUp).body()).contains("/legal/?version=" + shown + "#privacy");

        assertThat(publish(outdated, "First").text("/version")).isEqualTo(shown);
        assertThat(publish(outdated, "Second").status()).isEqualTo(412);
        assertThat(publish(BrandingFixtures.legalTag(api), " ").status()).isEqualTo(400);
        publish(BrandingFixtures.legalTag(api), "Second");
        Map<String, String> form = new HashMap<>(form(mail(1), IdentityFixtures.PASSWORD));
        form.put("legalVersion", shown);
        browser.submit(signUp, form);

        String resident = jdbc.sql("SELECT resident_id::text FROM contact WHERE address = :email")
                .param("email", email)
                .query(String.class)
                .single();
        ApiResponse record = api.as(Tokens.service()).get("/v1/residents/" + resident + "/record");
        assertThat(record.json().path("acceptedTerms")).hasSize(1);
        assertThat(record.text("/acceptedTerms/0/version")).isEqualTo(shown);
        assertThat(api.as(Tokens.service())
                        .get("/v1/reach?party=resident:" + resident)
                        .text("/people/0/legalVersion"))
                .isEqualTo(shown);
        assertThat(api.get("/v1/legal-documents").text("/texts/0/terms")).isEqualTo("Second");
        assertThat(api.get("/v1/legal-documents?version=" + shown).text("/texts/0/terms"))
                .isEqualTo("First");
    }

    @Test
    void publishesALegalNoticeAndRecordsWhatThePrivacyNoticeCoversWithoutANewVersion() {
        var texts = List.of(
                Map.of("language", "pt", "terms", email, "privacy", "P", "imprint", "Rua 1", "withdrawal", " "));
        ApiClient editor = operator().withHeader("If-Match", BrandingFixtures.legalTag(api));
        String version =
                editor.put("/v1/legal-documents", Map.of("texts", texts)).text("/version");

        ApiResponse covered =
                editor.put("/v1/legal-documents", Map.of("texts", texts, "privacyTopics", List.of("booking")));

        assertThat(covered.text("/version")).isEqualTo(version);
        assertThat(api.get("/v1/legal-documents").text("/texts/0/imprint")).isEqualTo("Rua 1");
        assertThat(api.get("/v1/branding").json().path("furtherLegalDocuments")).hasToString("[\"imprint\"]");
        assertThat(new OAuthClient(api.base()).page("/login").body()).contains("/legal/#imprint");
        assertThat(publish(BrandingFixtures.legalTag(api), "Next").text("/privacyTopics/0"))
                .isEqualTo("booking");
        assertThat(api.get("/v1/legal-documents").text("/texts/0/imprint")).isEqualTo("Rua 1");
        var without = List.of(Map.of("language", "pt", "terms", "Next", "privacy", "P", "imprint", ""));
        operator()
                .withHeader("If-Match", BrandingFixtures.legalTag(api))
                .put("/v1/legal-documents", Map.of("texts", without));
        assertThat(api.get("/v1/branding").body()).doesNotContain("imprint");
    }

    @Test
    void refusesAVersionOfTheTermsThatWasNeverPublished() {
        ApiClient user = api.as(IdentityFixtures.self(new IdentityFixtures(api).user()));
        var signUp = Map.of("codeId", UUID.randomUUID(), "code", "123456", "acceptedLegalVersion", 999);

        assertThat(api.get("/v1/legal-documents?version=999").status()).isEqualTo(404);
        assertThat(user.put("/v1/me/legal-acceptance", Map.of("version", 999)).code())
                .isEqualTo("legal_version_unknown");
        assertThat(api.post("/v1/sign-ups", signUp).text("/fields/0/code")).isEqualTo("legal_version_unknown");
    }

    @Test
    void offersTheLanguageOfAFileAndFillsItsGapsWithEnglish() throws Exception {
        OAuthClient browser = new OAuthClient(api.base());
        assertThat(browser.page("/login").body()).contains(">Español<");

        assertThat(browser.page("/login?lang=es").body())
                .contains("<html lang=\"es\">", "Iniciar &lt;b&gt;sesión&lt;/b&gt; &#123;&#123;csrf", "Password");
        browser.submit("/login/sign-up", Map.of("contact", email));
        assertThat(mail(1).getSubject()).isEqualTo("Porto: su código");
        assertThat(ApiClient.of("operations", api.base())
                        .as(Tokens.operator())
                        .get("/v1/services/identity-service/texts?language=pt")
                        .body())
                .contains("\"login.log-in\"", "\"mail.code.subject\"", "daqui a {waitMinutes} min");
    }

    @Test
    void appliesAnUploadedLanguageInPartsWithoutARestart(@Autowired PublishedEvents published) throws Exception {
        upload("de", "login.log-in = Anmelden\nmail.code.subject = {sender}: Ihr Code");
        int version = upload("de", "login.log-in =\nwords.column.price = VK brutto, Preis")
                .json()
                .path("version")
                .asInt();
        try {
            OAuthClient browser = new OAuthClient(api.base());
            assertThat(browser.page("/login").body()).contains(">Deutsch<");
            assertThat(browser.page("/login?lang=de").body()).contains("Anmelden", "Password");
            browser.submit("/login/sign-up", Map.of("contact", email));
            assertThat(mail(1).getSubject()).isEqualTo("Porto: Ihr Code");
            assertThat(api.get("/v1/branding").json().path("languagesVersion").asInt())
                    .isEqualTo(version);
            assertThat(upload("de", "login.log-in = Anmelden").text("/version")).isEqualTo("" + version);
            published.await(
                    "language.words_changed.v1",
                    event -> event.at("/data/wordLists/0/words").toString().equals("[\"VK brutto\",\"Preis\"]"));
        } finally {
            operator().delete("/v1/language-files/de");
        }
        assertThat(new OAuthClient(api.base()).page("/login").body()).doesNotContain("Deutsch");
    }

    @Test
    void followsTheUploadOfAnotherInstanceAndKeepsTheServersFile() {
        upload("es", "mail.code.subject = {sender}: su código\nlogin.password = Contraseña");
        try {
            assertThat(api.get("/v1/language-files").json().at("/items/0/texts").propertyNames())
                    .containsExactly("login.password");

            jdbc.sql("UPDATE language_file SET texts = replace(texts, 'Contraseña', 'Clave')")
                    .update();
            jdbc.sql("UPDATE language_state SET version = version + 1").update();

            await().untilAsserted(() -> assertThat(
                            new OAuthClient(api.base()).page("/login?lang=es").body())
                    .contains("Clave", "Iniciar"));
        } finally {
            operator().delete("/v1/language-files/es");
        }
    }

    @Test
    void savesNothingOfALanguageFileWithMistakes() {
        ApiResponse refused = upload("fr", "mail.a = 1\nno sign\nmail.a = 2");
        byte[] latin = "mail.a = é".getBytes(StandardCharsets.ISO_8859_1);

        assertThat(refused.json()
                        .path("fields")
                        .valueStream()
                        .map(each -> each.path("field").asString()))
                .containsExactly("lines[2]", "lines[3]");
        assertThat(refused.text("/fields/1/code")).isEqualTo("key_repeated");
        assertThat(operator().post("/v1/language-files/fr", latin, "text/plain").text("/fields/0/code"))
                .isEqualTo("encoding_unsupported");
        assertThat(upload("fr", "# Log in\nlogin.log-in = ").text("/fields/0/code"))
                .isEqualTo("no_texts");
        assertThat(upload("fr", "#".repeat(2_200_000)).status()).isEqualTo(413);
        assertThat(operator().post("/v1/language-files/fr", latin, "image/png").status())
                .isEqualTo(415);
        assertThat(upload("xx", "mail.a = 1").status()).isEqualTo(400);
        assertThat(api.get("/v1/language-files").body()).doesNotContain("\"fr\"");
    }

    private ApiResponse upload(String language, String content) {
        return operator()
                .post("/v1/language-files/" + language, content.getBytes(StandardCharsets.UTF_8), "text/plain");
    }

    private ApiResponse publish(String ifMatch, String terms) {
        return operator()
                .withHeader("If-Match", ifMatch)
                .put(
                        "/v1/legal-documents",
                        Map.of("texts", List.of(Map.of("language", "pt", "terms", terms, "privacy", "Privacy"))));
    }

    @Test
    void refusesAnAddressOutsideAsciiButLetsAStoredOneLogIn() {
        String address = "łukasz" + email;
        userWithPhone(address);

        assertThat(new OAuthClient(api.base())
                        .submit("/login/sign-up?lang=en", Map.of("contact", address))
                        .body())
                .contains("without accents");
        assertThat(api.post("/v1/codes", Map.of("purpose", "sign_up", "contact", Map.of("email", address)))
                        .text("/fields/0/field"))
                .isEqualTo("contact.email");
        assertThat(new OAuthClient(api.base()).login("pages", address)).isNotEmpty();
    }

    @Test
    void offersOnlyEmail() {
        OAuthClient browser = new OAuthClient(api.base());
        Map<String, Object> phone = Map.of("phone", "+351912345678");

        assertThat(browser.page("/login/sign-up?lang=en").body())
                .contains("Email address")
                .doesNotContain("Phone number");
        assertThat(browser.submit("/login/sign-up", Map.of("contact", "912 345 678"))
                        .body())
                .contains("cannot be sent by SMS");
        assertThat(api.post("/v1/codes", Map.of("purpose", "sign_up", "contact", phone))
                        .code())
                .isEqualTo("channel_unavailable");
        assertThat(operator()
                        .post("/v1/message-channels/test", Map.of("contact", phone))
                        .code())
                .isEqualTo("channel_unavailable");
        assertThat(operator().get("/v1/message-channels").body())
                .isEqualTo("{\"email\":true,\"sms\":false,\"wechat\":false}");
    }

    @Test
    void offersNoWeChatLink() {
        ApiClient user = api.as(IdentityFixtures.self(new IdentityFixtures(api).user()));

        assertThat(user.get("/v1/me/wechat").body()).isEqualTo("{\"available\":false}");
        assertThat(user.post("/v1/me/wechat/authorization").code()).isEqualTo("channel_unavailable");
    }

    @Test
    void showsEveryPageWithTheCitysNameAndLanguages() {
        for (String page :
                List.of("/login", "/login/code", "/login/sign-up", "/login/password", "/login/invitation", "/logout")) {
            assertThat(new OAuthClient(api.base()).page(page, "YIKE_LANG=zh").body())
                    .contains("<html lang=\"pt\">", "· Porto</title>", ">English<")
                    .doesNotContain("中文", "[[", "{{");
        }
    }

    @Test
    void sendsATestMessageAndReportsWhyOneFails() throws Exception {
        ApiResponse sent = operator().post("/v1/message-channels/test", Map.of("contact", Map.of("email", email)));
        ApiResponse failed =
                operator().post("/v1/message-channels/test", Map.of("contact", Map.of("email", "x<a@example.org>")));

        assertThat(sent.status()).isEqualTo(204);
        assertThat(mail(1).getSubject()).isEqualTo("Porto: mensagem de teste");
        assertThat(failed.code()).isEqualTo("message_not_sent");
        assertThat(failed.text("/detail")).isEqualTo("Not a plain email address");
    }

    @Test
    void readsPhoneNumbersAtLoginInTheCitysCountryAndAsReleased() {
        IdentityFixtures.User local = userWithPhone("+351912000001");
        userWithPhone("+8612345");

        assertThat(new OAuthClient(api.base()).login("pages", "912 000 001")).isNotEmpty();
        assertThat(new OAuthClient(api.base()).login("pages", "00351 912000001"))
                .isNotEmpty();
        assertThat(new OAuthClient(api.base()).login("pages", "+8612345")).isNotEmpty();
        assertThat(api.as(IdentityFixtures.self(local))
                        .get("/v1/users/" + local.id())
                        .text("/phone"))
                .isEqualTo("+351912000001");
        assertThat(operator().get("/v1/users/" + local.id()).body()).doesNotContain("912000001");
    }

    /// Creates a user with a phone number that was stored while the city still had SMS.
    private IdentityFixtures.User userWithPhone(String phone) {
        IdentityFixtures.User user = new IdentityFixtures(api).user();
        jdbc.sql("INSERT INTO contact VALUES (gen_random_uuid(), :phone, true, :user, now())")
                .param("phone", phone)
                .param("user", user.id())
                .update();
        return user;
    }

    private ApiClient operator() {
        return api.as(Tokens.operator());
    }

    private MimeMessage mail(int number) {
        return await().atMost(Duration.ofSeconds(40))
                .until(
                        () -> SMTP.findReceivedMessages(user -> user.getEmail().equals(email), _ -> true)
                                .toList(),
                        mails -> mails.size() >= number)
                .get(number - 1);
    }

    private Map<String, String> form(MimeMessage mail, String password) throws Exception {
        return Map.of("code", code(mail), "password", password, "username", email, "name", "Ana");
    }

    private static String code(MimeMessage mail) throws Exception {
        return CODE.matcher(mail.getContent().toString())
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }
}
