package io.yike.benchmarks.store;

import io.yike.demo.StackAddresses;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/// An API client that creates stores and imports item files as an operator.
record ImportClient(HttpClient http, URI gateway, String token) {

    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    static ImportClient open(HttpClient http, StackAddresses addresses) throws IOException, InterruptedException {
        var operator = addresses.operator();
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(addresses.tokenUri())
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString("grant_type=client_credentials&client_id="
                                + URLEncoder.encode(operator.clientId(), StandardCharsets.UTF_8)
                                + "&client_secret="
                                + URLEncoder.encode(operator.clientSecret(), StandardCharsets.UTF_8)))
                        .build(),
                BodyHandlers.ofString());
        return new ImportClient(http, addresses.gateway(), field(response, "access_token"));
    }

    /// Creates a store and returns its ID.
    String open(String name) throws IOException, InterruptedException {
        return field(post("/v1/stores", "application/json", BodyPublishers.ofString("""
                        {"name": "%s", "address": "1 Ninghai Road", "point": {"lat": 31.2304, "lng": 121.4737},
                         "timeZone": "Asia/Shanghai", "reach": {"radiusMetres": 1000}, "loadCap": 10,
                         "hours": {"weekly": [{"day": "monday", "opens": "08:00", "closes": "22:00"}]}}
                        """.formatted(name))), "id");
    }

    /// Imports a file, and fails if any line is rejected.
    ///
    /// @return the elapsed seconds
    double importFile(String store, Path file) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        HttpResponse<String> response =
                post("/v1/stores/" + store + "/imports?priceUnit=minor", "text/csv", BodyPublishers.ofFile(file));
        double seconds = (System.nanoTime() - begun) / 1e9;
        if (!field(response, "rejected").equals("0")) {
            throw new IOException("lines were refused: " + response.body());
        }
        return seconds;
    }

    private HttpResponse<String> post(String path, String type, BodyPublisher body)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(gateway.resolve(path))
                        .timeout(TIMEOUT)
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", type)
                        .header("Idempotency-Key", UUID.randomUUID().toString())
                        .POST(body)
                        .build(),
                BodyHandlers.ofString());
    }

    private static String field(HttpResponse<String> response, String name) throws IOException {
        if (response.statusCode() / 100 != 2) {
            throw new IOException(
                    response.uri().getPath() + " is answered with " + response.statusCode() + ": " + response.body());
        }
        return JsonMapper.shared().readTree(response.body()).path(name).asString();
    }
}
