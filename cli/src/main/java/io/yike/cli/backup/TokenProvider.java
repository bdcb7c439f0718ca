package io.yike.cli.backup;

import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.DataFolder;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// A read-only client of the token payment provider.
record TokenProvider(String url, String key) {

    private static final String KEY = "YIKE_PAYMENT_PROVIDER_KEY";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// A payment as the provider has it, with amounts in minor units.
    ///
    /// @param status `authorized`, `declined`, `captured` or `voided`
    record Payment(String reference, String status, long amount, String currency, long captured, long refunded) {}

    /// The provider that the services' environment variables name.
    static Optional<TokenProvider> named(Map<String, String> environment) {
        return Optional.ofNullable(environment.get("YIKE_PAYMENT_PROVIDER_URL"))
                .filter(url -> !url.isBlank())
                .map(url -> new TokenProvider(url, environment.getOrDefault(KEY, "")));
    }

    /// The payment provider in a city's settings, or a demo's simulator if it is running.
    static Optional<TokenProvider> of(DataFolder data, Map<String, String> environment) throws IOException {
        var stored = data.secrets().find("payment-provider").orElse("");
        if (Files.notExists(data.of(Settings.FILE))) {
            return data.findRunning("payment-provider").map(uri -> new TokenProvider(uri.toString(), stored));
        }
        var key = Optional.ofNullable(environment.get(KEY))
                .filter(given -> !given.isEmpty())
                .orElse(stored);
        return Settings.read(data.root(), environment).find(Setting.PAYMENTS).map(url -> new TokenProvider(url, key));
    }

    /// The payments that were created or changed since that time.
    ///
    /// @throws IOException if the provider is unavailable, or does not offer this optional request
    List<Payment> changedSince(Instant since) throws IOException {
        try (var http = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
            var response = http.send(
                    HttpRequest.newBuilder(URI.create(url.replaceFirst("/$", "") + "/authorizations?since=" + since))
                            .timeout(TIMEOUT)
                            .header("Authorization", "Bearer " + key)
                            .build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                throw new IOException("HTTP " + response.statusCode());
            }
            var list = JsonMapper.shared().readTree(response.body()).path("authorizations");
            if (!list.isArray()) {
                throw new IOException("the response has no list of authorizations");
            }
            return list.values().stream()
                    .map(one -> new Payment(
                            one.required("reference").asString(),
                            one.required("status").asString(),
                            one.required("amount").asLong(),
                            one.required("currency").asString(),
                            one.path("captured").asLong(0),
                            one.path("refunded").asLong(0)))
                    .toList();
        } catch (JacksonException malformed) {
            throw new IOException("the response is malformed", malformed);
        } catch (IllegalArgumentException invalid) {
            throw new IOException("its URL or key is not valid", invalid);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /// Leaves out the secret key.
    @Override
    public String toString() {
        return "TokenProvider";
    }
}
