package io.yike.platformtests.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// Stands in for the services that do not run. It issues tokens, and has nothing to list.
final class OtherServices implements AutoCloseable {

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, String> tokens = new ConcurrentHashMap<>();
    private final KeyPair keys;

    OtherServices() throws IOException, GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        keys = generator.generateKeyPair();
        String modulus = base64(((RSAPublicKey) keys.getPublic()).getModulus().toByteArray());
        serve("/oauth2/jwks", Map.of("keys", List.of(Map.of("kty", "RSA", "e", "AQAB", "n", modulus))));
        serve("/oauth2/token", Map.of("access_token", token("service"), "token_type", "Bearer", "expires_in", 86_400));
        serve("/v1/residents", Map.of("items", List.of()));
        serve("/v1/organisations", Map.of("kind", "platform"));
        serve("/v1/mandates", Map.of("items", List.of()));
        // The URI names the resident, so each resident has a phone number of their own.
        serve("/v1/reach", uri -> Map.of("people", List.of(Map.of("language", "en", "phone", uri.toString()))));
        server.start();
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    String url() {
        return "http://" + address();
    }

    /// Returns the token of a role such as `operator`, of a party such as `store:ID`, or of several
    /// parties with spaces between them.
    String token(String caller) {
        return tokens.computeIfAbsent(
                caller,
                _ -> signed(Map.of(
                        "iss", url(),
                        "aud", "yike",
                        "sub", caller.replace(':', '-'),
                        "exp", ManualControl.START.getEpochSecond(),
                        "roles",
                                Stream.of(caller.split(" ", -1))
                                        .map(party -> party.split(":", -1)[0])
                                        .toList(),
                        "parties", caller.contains(":") ? List.of(caller.split(" ", -1)) : List.of())));
    }

    private String signed(Map<String, ?> claims) {
        String content = base64(json(Map.of("alg", "RS256"))) + "." + base64(json(claims));
        try {
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(content.getBytes(UTF_8));
            return content + "." + base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void serve(String path, Map<String, ?> response) {
        serve(path, _ -> response);
    }

    private void serve(String path, Function<URI, Map<String, ?>> response) {
        server.createContext(path, exchange -> {
            try (exchange) {
                byte[] body = json(response.apply(exchange.getRequestURI()));
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    private static byte[] json(Object value) {
        return JsonMapper.shared().writeValueAsBytes(value);
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
