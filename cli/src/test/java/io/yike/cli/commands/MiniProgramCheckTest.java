package io.yike.cli.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.Secrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MiniProgramCheckTest {

    private static final String APP = "wechat.mini-app: wx0123456789abcdef";
    private static final String SITE = "https://ningbo.example.org";

    @TempDir
    Path folder;

    private HttpServer weChat;

    @BeforeEach
    void startWeChat() throws IOException {
        weChat = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        weChat.createContext("/cgi-bin/stable_token", exchange -> {
            try (exchange) {
                boolean isRight = new String(exchange.getRequestBody().readAllBytes(), UTF_8).contains("\"right\"");
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write((isRight ? "{\"access_token\":\"t\"}" : "{\"errcode\":40125}").getBytes(UTF_8));
            }
        });
        weChat.start();
    }

    @AfterEach
    void stopWeChat() {
        weChat.stop(0);
    }

    @Test
    void saysNothingWithoutAMiniProgram() throws IOException {
        assertThat(check(SITE, "", "")).isEmpty();
    }

    @Test
    void triesTheSecretAtWeChat() throws IOException {
        assertThat(check(SITE, APP, "wechat-mini=right")).startsWith("ok").doesNotContain("public-url");
        assertThat(check(SITE, APP, "wechat-mini=wrong")).startsWith("WARN").contains("40125");
    }

    @Test
    void namesEachSettingToChange() throws IOException {
        assertThat(check("https://192.0.2.1", APP, ""))
                .startsWith("FAIL")
                .contains("wechat-mini", "server.public-url", "wechat_jsapi");
    }

    private String check(String publicUrl, String setting, String secret) throws IOException {
        Files.writeString(
                folder.resolve(Settings.FILE),
                String.join(
                        "\n",
                        "city: {name: Ningbo, country: CN, currency: CNY, zone: Asia/Shanghai}",
                        "server.public-url: " + publicUrl,
                        "wechat.url: http://127.0.0.1:" + weChat.getAddress().getPort(),
                        setting));
        Secrets secrets = Secrets.in(Files.writeString(folder.resolve(Secrets.FILE), secret));
        return String.join("\n", MiniProgramCheck.describe(Settings.read(folder, Map.of()), secrets, Map.of()));
    }
}
