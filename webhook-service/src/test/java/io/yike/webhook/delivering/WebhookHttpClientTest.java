package io.yike.webhook.delivering;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.temporaryRedirect;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import io.yike.webhook.WebhookSettings;
import io.yike.webhook.delivering.SignMessage.Message;
import io.yike.webhook.delivering.domain.CallResult;
import io.yike.webhook.delivering.domain.CallResult.CallOutcome;
import io.yike.webhook.subscribing.AddressRules;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hc.core5.ssl.SSLContexts;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.unit.DataSize;

/// Tests the HTTP client against slow, broken and malicious receivers.
@Tag("extended")
class WebhookHttpClientTest {

    private static final WebhookSettings.Sending SETTINGS = new WebhookSettings.Sending(
            64,
            4,
            4,
            5,
            Duration.ofMillis(100),
            Duration.ofSeconds(60),
            Duration.ofSeconds(2),
            Duration.ofSeconds(2),
            Duration.ofSeconds(2),
            Duration.ofSeconds(4),
            DataSize.ofKilobytes(16));

    private static final Message MESSAGE = new Message(
            "01937f3d-0000-7000-8000-000000000005",
            1_764_000_000,
            "v1,c2ln",
            "{\"a\":1}".getBytes(StandardCharsets.UTF_8));

    private static final WireMockServer RECEIVER = new WireMockServer(wireMockConfig()
            .dynamicPort()
            .dynamicHttpsPort()
            .bindAddress("127.0.0.1")
            .containerThreads(40));

    private final List<String> lookedUp = new ArrayList<>();
    private final UUID endpoint = UUID.randomUUID();
    private CheckedResolver.Lookup lookup = InetAddress::getAllByName;
    private final CheckedResolver local =
            new CheckedResolver(new AddressRules(List.of("127.0.0.0/8")), this::lookUp, SETTINGS.resolveWithin());
    private final CheckedResolver strict =
            new CheckedResolver(new AddressRules(List.of()), this::lookUp, SETTINGS.resolveWithin());
    private final WebhookHttpClient client = clientWith(local);
    private final WebhookHttpClient strictClient = clientWith(strict);

    private static WebhookHttpClient clientWith(CheckedResolver resolver) {
        return new WebhookHttpClient(
                WebhookHttpConfiguration.client(resolver, SETTINGS, SSLContexts.createSystemDefault()),
                SETTINGS,
                Clock.systemUTC());
    }

    private synchronized InetAddress[] lookUp(String host) throws UnknownHostException {
        lookedUp.add(host);
        return lookup.all(host);
    }

    /// WireMock's first response can take longer than the timeouts above, so it gets one request before the tests.
    @BeforeAll
    static void listen() throws IOException {
        RECEIVER.start();
        RECEIVER.stubFor(any(anyUrl()).willReturn(aResponse().withBody("warm")));
        URI.create("http://127.0.0.1:" + RECEIVER.port()).toURL().openStream().close();
    }

    @AfterAll
    static void stopListening() {
        RECEIVER.stop();
    }

    @BeforeEach
    void resetReceiver() {
        RECEIVER.resetAll();
    }

    @AfterEach
    void close() {
        client.close();
        strictClient.close();
        local.close();
        strict.close();
    }

    @Test
    void postsTheEventWithItsHeaders() {
        RECEIVER.stubFor(post("/hook?key=a%20b").willReturn(aResponse().withStatus(204)));

        CallResult result = client.call(endpoint, url("/hook?key=a%20b"), MESSAGE);

        assertThat(result.outcome()).isEqualTo(CallOutcome.DELIVERED);
        assertThat(result.status()).isEqualTo(204);
        RECEIVER.verify(postRequestedFor(urlEqualTo("/hook?key=a%20b"))
                .withHeader("webhook-id", equalTo(MESSAGE.id()))
                .withHeader("webhook-timestamp", equalTo("1764000000"))
                .withHeader("webhook-signature", equalTo("v1,c2ln"))
                .withHeader("Content-Type", equalTo("application/cloudevents+json"))
                .withHeader("User-Agent", equalTo("Yike-Webhooks/1"))
                .withoutHeader("Cookie")
                .withoutHeader("Upgrade")
                .withRequestBody(equalTo("{\"a\":1}")));
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 404, 400, 502, 418})
    void treatsOtherStatusesAsFailures(int status) {
        assertThat(callWithResponse(aResponse().withStatus(status)))
                .extracting(CallResult::outcome, CallResult::status)
                .containsExactly(CallOutcome.STATUS, status);
    }

    @Test
    void readsRetryAfter() {
        CallResult seconds = callWithResponse(aResponse().withStatus(429).withHeader("Retry-After", "120"));
        CallResult date = callWithResponse(
                aResponse().withStatus(503).withHeader("Retry-After", "Fri, 31 Dec 1999 23:59:59 GMT"));
        CallResult nonsense = callWithResponse(aResponse().withStatus(429).withHeader("Retry-After", "-1 moment"));
        CallResult huge = callWithResponse(aResponse().withStatus(429).withHeader("Retry-After", "9".repeat(400)));
        CallResult noMatter = callWithResponse(aResponse().withStatus(500).withHeader("Retry-After", "120"));

        assertThat(seconds.retryAfter()).isEqualTo(Duration.ofMinutes(2));
        assertThat(date.retryAfter()).isEqualTo(Duration.ZERO);
        assertThat(nonsense.retryAfter()).isNull();
        assertThat(huge.retryAfter()).isNull();
        assertThat(noMatter.retryAfter()).isNull();
    }

    @Test
    void followsNoRedirect() {
        RECEIVER.stubFor(
                post("/hook").willReturn(temporaryRedirect("http://127.0.0.1:" + RECEIVER.port() + "/inside")));
        RECEIVER.stubFor(post("/inside").willReturn(aResponse().withStatus(200)));

        CallResult result = client.call(endpoint, url("/hook"), MESSAGE);

        assertThat(result.outcome()).isEqualTo(CallOutcome.REDIRECT);
        assertThat(result.status()).isEqualTo(302);
        RECEIVER.verify(0, postRequestedFor(urlEqualTo("/inside")));
    }

    @Test
    void stopsAtTheReadTimeout() {
        CallResult result = callWithResponse(aResponse().withStatus(200).withFixedDelay(10_000));

        assertThat(result.outcome()).isEqualTo(CallOutcome.TIMEOUT);
        assertThat(result.latency()).isBetween(Duration.ofMillis(1900), Duration.ofMillis(3900));
    }

    /// One byte every 100 ms never triggers the read timeout and never completes the response.
    @Test
    void stopsAtTheTotalTimeoutWhenHeadersArriveSlowly() throws IOException {
        try (SlowServer slow = new SlowServer("HTTP/1.1 200 OK\r\nX-Long: " + "a".repeat(4000), 100)) {
            CallResult result = client.call(endpoint, slow.url(), MESSAGE);

            assertThat(result.outcome()).isEqualTo(CallOutcome.TIMEOUT);
            assertThat(result.latency()).isBetween(Duration.ofMillis(3900), Duration.ofMillis(8000));
            slow.awaitHangUp();
        }
    }

    @Test
    void acceptsTheStatusAndDisconnectsFromASlowBody() throws IOException {
        try (SlowServer slow =
                new SlowServer("HTTP/1.1 200 OK\r\nContent-Length: 4000\r\n\r\n", "b".repeat(4000), 100)) {
            CallResult result = client.call(endpoint, slow.url(), MESSAGE);

            assertThat(result.outcome()).isEqualTo(CallOutcome.DELIVERED);
            assertThat(result.latency()).isLessThan(Duration.ofMillis(3900));
            slow.awaitHangUp();
        }
    }

    @Test
    void hangsUpOnABodyThatHasNoEnd() throws IOException {
        try (SlowServer flood = new SlowServer("HTTP/1.1 200 OK\r\nContent-Length: 999999999999\r\n\r\n", null, 0)) {
            CallResult result = client.call(endpoint, flood.url(), MESSAGE);

            assertThat(result.outcome()).isEqualTo(CallOutcome.DELIVERED);
            flood.awaitHangUp();
            assertThat(flood.sent()).isLessThan(20_000_000);
        }
    }

    @Test
    void hangsUpOnHeadersThatHaveNoEnd() throws IOException {
        try (SlowServer flood = new SlowServer("HTTP/1.1 200 OK\r\nX-Long: ", null, 0)) {
            CallResult result = client.call(endpoint, flood.url(), MESSAGE);

            assertThat(result.outcome()).isEqualTo(CallOutcome.PROTOCOL_ERROR);
            flood.awaitHangUp();
        }
    }

    @Test
    void treatsANonHttpResponseAsAFailure() throws IOException {
        for (String garbage : List.of("SSH-2.0-OpenSSH_9.2\r\n\r\n", "HTTP/9.9 banana\r\n\r\n", "\0\1\2\r\n\r\n")) {
            try (SlowServer slow = new SlowServer(garbage, "", 0)) {
                assertThat(client.call(endpoint, slow.url(), MESSAGE).isDelivered())
                        .as(garbage)
                        .isFalse();
            }
        }
        assertThat(callWithResponse(aResponse().withFault(Fault.RANDOM_DATA_THEN_CLOSE))
                        .isDelivered())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CONNECTION_RESET_BY_PEER", "EMPTY_RESPONSE"})
    void treatsABrokenConnectionAsAFailure(String fault) {
        CallResult result = callWithResponse(aResponse().withFault(Fault.valueOf(fault)));

        assertThat(result.outcome()).isEqualTo(CallOutcome.CONNECTION_LOST);
        assertThat(result.status()).isNull();
    }

    @Test
    void reportsWhyAConnectionFailed() throws IOException {
        int closed;
        try (ServerSocket socket = new ServerSocket(0)) {
            closed = socket.getLocalPort();
        }

        assertThat(client.call(endpoint, URI.create("http://127.0.0.1:" + closed + "/"), MESSAGE)
                        .outcome())
                .isEqualTo(CallOutcome.CONNECT_FAILED);
        lookup = host -> {
            throw new UnknownHostException(host);
        };
        assertThat(client.call(endpoint, URI.create("http://nowhere.example/"), MESSAGE)
                        .outcome())
                .isEqualTo(CallOutcome.UNKNOWN_HOST);
    }

    @Test
    void rejectsAnUntrustedCertificate() {
        RECEIVER.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(200)));

        CallResult result =
                client.call(endpoint, URI.create("https://127.0.0.1:" + RECEIVER.httpsPort() + "/"), MESSAGE);

        assertThat(result.outcome()).isEqualTo(CallOutcome.TLS_FAILED);
        RECEIVER.verify(0, postRequestedFor(anyUrl()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "[::1]", "0.0.0.0", "[::ffff:127.0.0.1]"})
    void connectsToNoAddressThatIsNotAllowed(String host) {
        RECEIVER.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(200)));

        CallResult result =
                strictClient.call(endpoint, URI.create("http://" + host + ":" + RECEIVER.port() + "/"), MESSAGE);

        assertThat(result.outcome()).isEqualTo(CallOutcome.ADDRESS_NOT_ALLOWED);
        RECEIVER.verify(0, postRequestedFor(anyUrl()));
    }

    @Test
    void refusesANameThatResolvesToPrivateAddresses() {
        RECEIVER.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(200)));
        lookup = _ -> new InetAddress[] {InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("10.0.0.1")};

        CallResult result =
                strictClient.call(endpoint, URI.create("http://rebind.example:" + RECEIVER.port() + "/"), MESSAGE);

        assertThat(result.outcome()).isEqualTo(CallOutcome.ADDRESS_NOT_ALLOWED);
        RECEIVER.verify(0, postRequestedFor(anyUrl()));
    }

    /// The name resolves to an allowed address once, and to a private one afterwards. It is resolved once per
    /// connection, and the client connects to that result.
    @Test
    void resolvesOncePerConnectionAndConnectsToThatAddress() {
        AtomicInteger lookups = new AtomicInteger();
        lookup = _ ->
                new InetAddress[] {InetAddress.ofLiteral(lookups.incrementAndGet() == 1 ? "127.0.0.1" : "10.0.0.1")};
        RECEIVER.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(200)));
        URI url = URI.create("http://rebind.example:" + RECEIVER.port() + "/");

        CallResult first = client.call(endpoint, url, MESSAGE);
        CallResult onANewConnection = client.call(UUID.randomUUID(), url, MESSAGE);

        assertThat(first.outcome()).isEqualTo(CallOutcome.DELIVERED);
        assertThat(onANewConnection.outcome()).isEqualTo(CallOutcome.ADDRESS_NOT_ALLOWED);
        assertThat(lookups.get()).isEqualTo(2);
    }

    @Test
    void doesNotWaitForANameServerThatDoesNotAnswer() {
        CountDownLatch never = new CountDownLatch(1);
        lookup = host -> {
            try {
                never.await();
            } catch (InterruptedException givenUp) {
                Thread.currentThread().interrupt();
            }
            throw new UnknownHostException(host);
        };

        CallResult result = client.call(endpoint, URI.create("http://slow.example/"), MESSAGE);

        assertThat(result.outcome()).isEqualTo(CallOutcome.UNKNOWN_HOST);
        assertThat(result.latency()).isLessThan(Duration.ofMillis(3900));
    }

    /// Bytes that one endpoint's server leaves in a connection must not be read as the response for another endpoint.
    @Test
    void sharesNoConnectionAmongEndpoints() throws IOException {
        try (SlowServer poisoned = new SlowServer(
                "HTTP/1.1 500 No\r\nContent-Length: 0\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n", "", 0)) {
            CallResult one = client.call(UUID.randomUUID(), poisoned.url(), MESSAGE);
            CallResult other = client.call(UUID.randomUUID(), poisoned.url(), MESSAGE);

            assertThat(one.status()).isEqualTo(500);
            assertThat(other.status()).isEqualTo(500);
            assertThat(poisoned.connections()).isEqualTo(2);
        }
    }

    private CallResult callWithResponse(ResponseDefinitionBuilder response) {
        RECEIVER.stubFor(post("/hook").willReturn(response));
        return client.call(endpoint, url("/hook"), MESSAGE);
    }

    private static URI url(String path) {
        return URI.create("http://127.0.0.1:" + RECEIVER.port() + path);
    }

    /// A server that sends the start of a response immediately, and the rest byte by byte or endlessly.
    private static final class SlowServer implements AutoCloseable {

        private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final AtomicInteger connections = new AtomicInteger();
        private final AtomicInteger sent = new AtomicInteger();
        private final CountDownLatch hungUp = new CountDownLatch(1);

        SlowServer(String drip, int everyMillis) throws IOException {
            this("", drip, everyMillis);
        }

        /// Starts a server that sends `head` first.
        ///
        /// @param drip the text that follows byte by byte; null for endless data
        SlowServer(String head, @Nullable String drip, int everyMillis) throws IOException {
            Thread.ofVirtual().start(() -> {
                while (!server.isClosed()) {
                    try {
                        Socket socket = server.accept();
                        connections.incrementAndGet();
                        Thread.ofVirtual().start(() -> respond(socket, head, drip, everyMillis));
                    } catch (IOException closed) {
                        return;
                    }
                }
            });
        }

        private void respond(Socket socket, String head, @Nullable String drip, int everyMillis) {
            try (socket) {
                byte[] request = new byte[8192];
                assertThat(socket.getInputStream().read(request)).isPositive();
                OutputStream out = socket.getOutputStream();
                out.write(head.getBytes(StandardCharsets.ISO_8859_1));
                out.flush();
                byte[] flood = "c".repeat(65536).getBytes(StandardCharsets.ISO_8859_1);
                for (int i = 0; drip == null || i < drip.length(); i++) {
                    if (drip == null) {
                        out.write(flood);
                        sent.addAndGet(flood.length);
                    } else {
                        out.write(drip.charAt(i));
                        out.flush();
                        new CountDownLatch(1).await(everyMillis, TimeUnit.MILLISECONDS);
                    }
                }
                // Responds until the client closes the connection.
                while (socket.getInputStream().read(request) >= 0) {
                    out.write(head.getBytes(StandardCharsets.ISO_8859_1));
                }
            } catch (IOException gone) {
                hungUp.countDown();
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }

        URI url() {
            return URI.create("http://127.0.0.1:" + server.getLocalPort() + "/");
        }

        int connections() {
            return connections.get();
        }

        int sent() {
            return sent.get();
        }

        void awaitHangUp() {
            Awaitility.await("hang up").atMost(Duration.ofSeconds(10)).until(() -> hungUp.getCount() == 0);
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }
}
