package io.yike.webhook;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.yike.webhook.notifications.domain.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.test.context.DynamicPropertyRegistry;
import tools.jackson.databind.json.JsonMapper;

/// Simulates the other services, Alibaba Cloud, WeChat and a push service, and runs a mail server. By default a
/// party has no members, and every provider accepts every message.
final class MessageProviders {

    static final String SMS = "/aliyun/";
    static final String WECHAT = "/cgi-bin/message/template/send";
    static final String REACH = "/v1/reach";

    static final WireMockServer HTTP =
            new WireMockServer(options().bindAddress("127.0.0.1").dynamicPort().http2PlainDisabled(true));
    static final GreenMail MAIL =
            new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP).dynamicPort());

    /// The sender's key from the example in RFC 8291.
    private static final String PUSH_KEY = "yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw";

    static {
        HTTP.start();
        HTTP.stubFor(get(urlPathEqualTo(REACH)).atPriority(9).willReturn(okJson("{\"people\": []}")));
        HTTP.stubFor(get(urlPathEqualTo("/v1/role-reach")).atPriority(9).willReturn(okJson("{\"people\": []}")));
        HTTP.stubFor(
                get(urlPathMatching("/v1/services/.*/attention")).atPriority(9).willReturn(okJson("{\"items\": []}")));
        HTTP.stubFor(post(urlPathEqualTo(SMS)).atPriority(9).willReturn(okJson("{\"Code\": \"OK\"}")));
        HTTP.stubFor(post(urlPathEqualTo("/cgi-bin/stable_token"))
                .willReturn(okJson("{\"access_token\": \"token\", \"expires_in\": 7200}")));
        HTTP.stubFor(post(urlPathEqualTo(WECHAT)).atPriority(9).willReturn(okJson("{\"errcode\": 0}")));
        HTTP.stubFor(post(urlPathMatching("/push/.*")).atPriority(9).willReturn(status(201)));
        MAIL.getSmtp().getServerSetup().setServerStartupTimeout(30_000);
        MAIL.start();
    }

    private MessageProviders() {}

    static String url() {
        return "http://127.0.0.1:" + HTTP.port();
    }

    /// Makes another service return this JSON.
    static void respond(String path, String json) {
        HTTP.stubFor(get(urlPathEqualTo(path)).willReturn(okJson(json)));
    }

    /// Makes identity-service return these people for the party.
    static void hasMembers(String party, List<Map<String, String>> people) {
        HTTP.stubFor(get(urlPathEqualTo(REACH))
                .withQueryParam("party", equalTo(party))
                .willReturn(okJson(JsonMapper.shared().writeValueAsString(Map.of("people", people)))));
    }

    static void configure(DynamicPropertyRegistry properties) {
        Map<String, String> values = new HashMap<>();
        for (String service : List.of("IDENTITY", "ORDER", "STORE", "DISPATCH", "BOOKING", "RECYCLING", "CITY")) {
            values.put("YIKE_" + service + "_SERVICE_URIS", url());
        }
        values.put("YIKE_ALIYUN_URL", url() + "/aliyun");
        values.put("YIKE_ALIYUN_KEY_ID", "key");
        values.put("YIKE_ALIYUN_SECRET", "secret");
        values.put("YIKE_ALIYUN_SIGN_NAME", "Yike");
        values.put("YIKE_WECHAT_URL", url());
        values.put("YIKE_WECHAT_APP", "wx1");
        values.put("YIKE_WECHAT_SECRET", "secret");
        values.put("YIKE_YILIANYUN_URL", FakePrinter.url());
        values.put("YIKE_YILIANYUN_CLIENT_ID", "1");
        values.put("YIKE_YILIANYUN_SECRET", "secret");
        values.put("YIKE_SMTP_HOST", "127.0.0.1");
        values.put("YIKE_SMTP_PORT", Integer.toString(MAIL.getSmtp().getPort()));
        values.put("YIKE_SMTP_SECURITY", "none");
        values.put("YIKE_SMTP_FROM", "city@example.org");
        values.put("YIKE_PUSH_PRIVATE_KEY", PUSH_KEY);
        values.put("YIKE_PUSH_CONTACT", "mailto:city@example.org");
        // Providers must not time out while other modules' tests load the machine.
        values.put("yike.notifications.yilianyun.timeout", "30s");
        values.put("yike.messages.timeout", "30s");
        values.put("yike.notifications.smtp.timeout", "30s");
        for (Moment moment : Moment.values()) {
            String key = moment.key().replaceAll("[._]", "-");
            values.put("yike.messages.templates.sms." + key, "SMS_" + moment + " time place");
            values.put("yike.messages.templates.wechat." + key, "WX_" + moment + " thing1=title time2=time");
        }
        values.put("yike.messages.templates.wechat.announcement", "WX_ANNOUNCEMENT thing1=title time2=time");
        values.forEach((name, value) -> properties.add(name, () -> value));
    }
}
