package io.yike.benchmarks.store;

import io.yike.demo.city.api.ApiClient;
import io.yike.sdk.Call;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import tools.jackson.databind.json.JsonMapper;

/// An API client that creates stores and imports item files as an operator.
record ImportClient(ApiClient operator) {

    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /// Creates a store and returns its ID.
    String open(String name) throws IOException {
        return field(
                post("/v1/stores", "application/json", """
                        {"name": "%s", "address": "1 Ninghai Road", "point": {"lat": 31.2304, "lng": 121.4737},
                         "timeZone": "Asia/Shanghai", "reach": {"radiusMetres": 1000}, "loadCap": 10,
                         "hours": {"weekly": [{"day": "monday", "opens": "08:00", "closes": "22:00"}]}}
                        """.formatted(name).getBytes(StandardCharsets.UTF_8)), "id");
    }

    /// Imports a file, and fails if any line is rejected.
    ///
    /// @return the elapsed seconds
    double importFile(String store, Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        long begun = System.nanoTime();
        HttpResponse<byte[]> response = post("/v1/stores/" + store + "/imports?priceUnit=minor", "text/csv", content);
        double seconds = (System.nanoTime() - begun) / 1e9;
        if (!field(response, "rejected").equals("0")) {
            throw new IOException("lines were refused: " + new String(response.body(), StandardCharsets.UTF_8));
        }
        return seconds;
    }

    private HttpResponse<byte[]> post(String path, String type, byte[] body) throws IOException {
        return operator.sendOnce(new Call("POST", path).keyed().bytes(body, type), TIMEOUT);
    }

    private static String field(HttpResponse<byte[]> response, String name) throws IOException {
        if (response.statusCode() / 100 != 2) {
            throw new IOException(response.uri().getPath() + " is answered with " + response.statusCode() + ": "
                    + new String(response.body(), StandardCharsets.UTF_8));
        }
        return JsonMapper.shared().readTree(response.body()).path(name).asString();
    }
}
