package io.yike.dispatch;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A stub of booking-service's API for the codes and opening of locker cells. A test sets the response for each hold.
/// It also answers the only requests to store-service and identity-service.
final class BookingServiceStub {

    /// The stubbed response for a hold.
    record Reply(int status, String body) {}

    private final Map<String, Reply> replies = new ConcurrentHashMap<>();
    private final HttpServer server;

    private BookingServiceStub(HttpServer server) {
        this.server = server;
    }

    static BookingServiceStub start() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            BookingServiceStub stub = new BookingServiceStub(server);
            server.createContext("/v1/", stub::answer);
            server.start();
            return stub;
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
    }

    String uri() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /// Stubs the response of one operation on a cell's hold.
    ///
    /// @param operation the operation, `code` or `open`
    void on(Object holdId, String operation, int status, String body) {
        replies.put("/v1/cell-holds/" + holdId + "/" + operation, new Reply(status, body));
    }

    void onStore(Object storeId, String body) {
        replies.put("/v1/stores/" + storeId, new Reply(200, body));
    }

    void onOrganisation(Object id, int status, String kind) {
        replies.put("/v1/organisations/" + id, new Reply(status, "{\"kind\": \"" + kind + "\"}"));
    }

    private void answer(HttpExchange exchange) throws IOException {
        boolean hasToken = exchange.getRequestHeaders().getFirst("Authorization") != null;
        Reply reply = hasToken
                ? replies.getOrDefault(exchange.getRequestURI().getPath(), new Reply(503, "{}"))
                : new Reply(401, "{}");
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders()
                .add("Content-Type", reply.status() < 400 ? "application/json" : "application/problem+json");
        exchange.sendResponseHeaders(reply.status(), body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
