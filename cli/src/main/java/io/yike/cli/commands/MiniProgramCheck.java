package io.yike.cli.commands;

import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.Secrets;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks the settings of a WeChat mini program for `yike doctor`. Only what stops the city's start is a failure.
final class MiniProgramCheck {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private MiniProgramCheck() {}

    /// Returns the lines to print; none if the city has no mini program.
    static List<String> describe(Settings settings, Secrets secrets, Map<String, String> environment) {
        Optional<String> app = settings.find(Setting.WECHAT_MINI_APP);
        if (app.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<String>();
        lines.add(Optional.ofNullable(environment.get("YIKE_WECHAT_MINI_SECRET"))
                .filter(secret -> !secret.isEmpty())
                .or(() -> secrets.find("wechat-mini"))
                .map(secret -> askWeChat(settings, app.get(), secret))
                .orElse("FAIL  mini program: add its AppSecret to secrets.properties as wechat-mini"));
        URI url = settings.publicUrl();
        String host = Objects.requireNonNullElse(url.getHost(), "");
        if (!"https".equals(url.getScheme()) || !host.matches(".+\\.[A-Za-z][\\w-]*")) {
            lines.add(warning("WeChat cannot open " + url + "; server.public-url needs https and a domain name"));
        }
        if (!settings.paymentMethods().contains("wechat_jsapi")) {
            lines.add(warning("residents cannot pay online in it; add wechat_jsapi to checkout.ways"));
        } else if (settings.find(Setting.WECHAT_APP).equals(app)) {
            lines.add(warning("wechat.app is not a service account, so WeChat Pay fails in WeChat's ordinary browser"));
        }
        return lines;
    }

    /// Requests an access token, which does not invalidate the one that the services use.
    private static String askWeChat(Settings settings, String app, String secret) {
        String site = settings.find(Setting.WECHAT_URL)
                .orElse("https://api.weixin.qq.com")
                .replaceFirst("/+$", "");
        byte[] body = JsonMapper.shared()
                .writeValueAsBytes(Map.of("grant_type", "client_credential", "appid", app, "secret", secret));
        var request = HttpRequest.newBuilder(URI.create(site + "/cgi-bin/stable_token"))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        try (var http = HttpClient.newHttpClient()) {
            JsonNode response = JsonMapper.shared()
                    .readTree(http.send(request, HttpResponse.BodyHandlers.ofByteArray())
                            .body());
            return response.has("access_token")
                    ? "ok    mini program: WeChat accepts " + app + " and its secret"
                    : warning("WeChat returned error %s (%s); check the AppID, the AppSecret and the IP allowlist"
                            .formatted(
                                    response.path("errcode").asString(""),
                                    response.path("errmsg").asString("")));
        } catch (IOException | JacksonException e) {
            return warning("the request to WeChat failed: " + e.getClass().getSimpleName());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return warning("the check was interrupted");
        }
    }

    private static String warning(String text) {
        return "WARN  mini program: " + text;
    }
}
