package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.json.JsonMapper;

/// A city's own SMS sender, as `docs/operate/messages.md` describes it. It keeps the codes instead of sending them.
final class CodeSender implements AutoCloseable {

    private final Map<String, String> codesByPhone = new ConcurrentHashMap<>();
    private final HttpServer server;

    CodeSender() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                var message = JsonMapper.shared().readTree(exchange.getRequestBody());
                codesByPhone.put(
                        message.at("/to/phone").asString(), message.path("code").asString());
                exchange.sendResponseHeaders(202, -1);
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/codes";
    }

    /// Waits for the code that is sent to a number in E.164.
    String codeFor(String phone) {
        await().atMost(Duration.ofMinutes(1)).until(() -> codesByPhone.containsKey(phone));
        return Objects.requireNonNull(codesByPhone.get(phone));
    }

    /// Makes the city in this data folder send its codes here.
    void configure(Path data) throws IOException {
        Path settings = data.resolve("yike.yaml");
        String section = "\ncode-sender:\n";
        assertThat(settings).content().contains(section);
        Files.writeString(settings, Files.readString(settings).replace(section, section + "  url: " + url() + "\n"));
        Files.writeString(
                data.resolve("secrets.properties"),
                "\ncode-sender=the-key-of-the-test-sender\n",
                StandardOpenOption.APPEND);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
