package io.yike.benchmarks.screens;

import io.yike.cli.engine.Folders;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The installed Chromium, driven through its DevTools protocol. Playwright would add 200 MB to the benchmarks, and its
/// own process would compete with the page for the CPU.
final class Chromium implements AutoCloseable {

    private static final List<String> NAMES =
            List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "chrome");
    private static final String LISTENING = "DevTools listening on ";
    private static final int TIMEOUT_SECONDS = 60;

    private final Path profile;
    private final Process process;
    private final WebSocket socket;
    private final BlockingQueue<JsonNode> messages = new LinkedBlockingQueue<>();
    private int lastId;

    /// @param proxies the local port to connect to instead of each port. The browser reaches nothing else
    Chromium(Map<Integer, Integer> proxies) throws IOException {
        String rules = proxies.entrySet().stream()
                .map(each -> "MAP *:" + each.getKey() + " 127.0.0.1:" + each.getValue() + ", ")
                .collect(Collectors.joining("", "--host-resolver-rules=", "MAP * ~NOTFOUND"));
        String program = program();
        profile = Files.createTempDirectory("yike-bench");
        process = new ProcessBuilder(
                        program,
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--no-first-run",
                        "--no-proxy-server",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        rules)
                .redirectErrorStream(true)
                .start();
        String address = process.inputReader()
                .lines()
                .filter(line -> line.startsWith(LISTENING))
                .findFirst()
                .orElseThrow(() -> new IOException(program + " did not start"));
        Thread.startVirtualThread(() -> process.inputReader().lines().forEach(_ -> {}));
        socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create(address.substring(LISTENING.length())), new Receiver())
                .join();
    }

    private static String program() throws IOException {
        List<String> folders = List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1));
        return Optional.ofNullable(System.getenv("YIKE_BROWSER"))
                .or(() -> NAMES.stream()
                        .flatMap(name -> folders.stream().map(folder -> Path.of(folder, name)))
                        .filter(Files::isExecutable)
                        .map(Path::toString)
                        .findFirst())
                .orElseThrow(() -> new IOException("no Chromium or Chrome is on the PATH; set YIKE_BROWSER"));
    }

    private JsonNode call(@Nullable String session, String method, Map<String, ?> parameters)
            throws IOException, InterruptedException {
        Map<String, Object> request = new HashMap<>(Map.of("id", ++lastId, "method", method, "params", parameters));
        if (session != null) {
            request.put("sessionId", session);
        }
        socket.sendText(JsonMapper.shared().writeValueAsString(request), true).join();
        while (true) {
            JsonNode message = messages.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (message == null || message.has("error")) {
                throw new IOException(
                        "the browser failed at " + method + ": " + (message == null ? "timeout" : message));
            }
            if (message.path("id").asInt(0) == lastId) {
                return message.path("result");
            }
        }
    }

    /// A phone's window with an empty cache and no stored data.
    final class Window {
        private final String context;
        private final String session;

        /// @param script runs at the start of each page
        Window(String script) throws IOException, InterruptedException {
            context = call(null, "Target.createBrowserContext", Map.of())
                    .path("browserContextId")
                    .asString();
            JsonNode target =
                    call(null, "Target.createTarget", Map.of("url", "about:blank", "browserContextId", context));
            session = call(null, "Target.attachToTarget", Map.of("targetId", target.path("targetId"), "flatten", true))
                    .path("sessionId")
                    .asString();
            call(
                    session,
                    "Emulation.setDeviceMetricsOverride",
                    Map.of("width", 390, "height", 844, "deviceScaleFactor", 1, "mobile", true));
            call(
                    session,
                    "Emulation.setUserAgentOverride",
                    Map.of("userAgent", "yike bench", "acceptLanguage", "en-GB"));
            call(session, "Page.enable", Map.of());
            call(session, "Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
        }

        /// @param cookie as `name=value`
        void setCookie(URI site, String cookie) throws IOException, InterruptedException {
            String[] parts = cookie.split("=", 2);
            call(session, "Network.setCookie", Map.of("url", site, "name", parts[0], "value", parts[1]));
        }

        void open(String url) throws IOException, InterruptedException {
            JsonNode result = call(session, "Page.navigate", Map.of("url", url));
            if (result.has("errorText")) {
                throw new IOException(url + ": " + result.path("errorText").asString());
            }
        }

        /// Returns the expression's value, after waiting for it if it is a promise.
        JsonNode evaluate(String expression) throws IOException, InterruptedException {
            return call(
                            session,
                            "Runtime.evaluate",
                            Map.of("expression", expression, "awaitPromise", true, "returnByValue", true))
                    .at("/result/value");
        }

        void close() throws IOException, InterruptedException {
            call(null, "Target.disposeBrowserContext", Map.of("browserContextId", context));
        }
    }

    @Override
    public void close() throws IOException {
        socket.abort();
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
        Folders.delete(profile);
    }

    private final class Receiver implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            text.append(part);
            if (isLast) {
                messages.add(JsonMapper.shared().readTree(text.toString()));
                text.setLength(0);
            }
            from.request(1);
            return null;
        }
    }
}
