package io.yike.kit.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeysAtStartupTest {

    private static final String ISSUER = "http://issuer.example";

    @ParameterizedTest
    @CsvSource({"200, 1, 503", "503, 2, 200"})
    void acceptsTheFirstTokenIfTheIssuerIsUpAtStartupOrLater(int atStartup, int attempts, int later) throws Exception {
        var key = new ECKeyGenerator(Curve.P_256).generate();
        var claims = new JWTClaimsSet.Builder().issuer(ISSUER).audience("yike").subject("ana");
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims.build());
        token.sign(new ECDSASigner(key));
        var requests = new AtomicInteger();
        var issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(requests.incrementAndGet() <= attempts ? atStartup : later, 0);
                exchange.getResponseBody().write(new JWKSet(key).toString().getBytes(UTF_8));
            }
        });
        issuer.start();
        try {
            var keys = URI.create("http://127.0.0.1:" + issuer.getAddress().getPort());
            var decoder =
                    new CallerAutoConfiguration().jwtDecoder(new SecurityProperties(ISSUER, keys, "yike", List.of()));
            await().until(() -> requests.get() == attempts);

            assertThat(decoder.decode(token.serialize()).getSubject()).isEqualTo("ana");
        } finally {
            issuer.stop(0);
        }
    }
}
