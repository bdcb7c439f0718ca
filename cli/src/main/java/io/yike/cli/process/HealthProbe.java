package io.yike.cli.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/// Checks the health of an address: an `http:` URL must return 200, and `tcp:PORT` must accept a connection.
public final class HealthProbe {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();

    public Health check(String address) {
        try {
            return address.startsWith("tcp:") ? port(Integer.parseInt(address.substring(4))) : get(URI.create(address));
        } catch (IOException e) {
            return Health.down("does not respond (" + e.getClass().getSimpleName() + ")");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Health.down("the health check was interrupted");
        }
    }

    /// Whether the port accepts a TCP connection.
    public static boolean accepts(String host, int port, Duration timeout) {
        try {
            connect(new InetSocketAddress(host, port), timeout);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static Health port(int port) throws IOException {
        connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT);
        return Health.UP;
    }

    private static void connect(InetSocketAddress address, Duration timeout) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(address, (int) timeout.toMillis());
        }
    }

    /// Tries a plain TCP connection first: a starting service is polled often, and a failed HTTP request is expensive.
    private Health get(URI uri) throws IOException, InterruptedException {
        var host = uri.getHost();
        if (host != null && uri.getPort() > 0) {
            connect(new InetSocketAddress(host, uri.getPort()), TIMEOUT);
        }
        var answer =
                http.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() == 200
                ? Health.UP
                : Health.down("answers " + answer.statusCode() + " " + shortened(answer.body()));
    }

    private static String shortened(String body) {
        var line = body.replaceAll("\\s+", " ");
        return line.length() > 200 ? line.substring(0, 200) + "…" : line;
    }
}
