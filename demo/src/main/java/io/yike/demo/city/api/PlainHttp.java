package io.yike.demo.city.api;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/// Single requests that carry no API client's token: for health, metrics, files, sessions and simulated providers.
public final class PlainHttp {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private PlainHttp() {}

    public static HttpResponse<String> get(URI uri, Duration timeout) throws IOException {
        return send(HttpRequest.newBuilder(uri).timeout(timeout), BodyHandlers.ofString());
    }

    /// Returns the response, whatever its status.
    public static <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body) throws IOException {
        try {
            return HTTP.send(request.build(), body);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /// Returns the body of a response.
    ///
    /// @throws IOException also for a status of 300 or more
    public static String read(HttpRequest.Builder request) throws IOException {
        var response = send(request, BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IOException(response.uri() + " answers " + response.statusCode() + ": "
                    + response.body().lines().findFirst().orElse(""));
        }
        return response.body();
    }
}
