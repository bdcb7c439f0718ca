package io.yike.drills.drill;

import io.yike.demo.Player;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.BrowserSession;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.PlainHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// Logs the demo's people in again and again through the login page, and keeps every session that was confirmed.
final class BrowserLogins implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final URI gateway;
    private final List<Player> people;
    private final List<BrowserSession> sessions = new CopyOnWriteArrayList<>();
    private final List<Instant> times = new CopyOnWriteArrayList<>();
    private final AtomicInteger failed = new AtomicInteger();
    private final CancellableWait running = new CancellableWait();

    BrowserLogins(URI gateway, List<Player> people) {
        this.gateway = gateway;
        this.people = List.copyOf(people);
    }

    void start() {
        Thread.ofVirtual().name("logins").start(this::logIn);
    }

    List<BrowserSession> sessions() {
        return List.copyOf(sessions);
    }

    /// When each login succeeded.
    List<Instant> times() {
        return List.copyOf(times);
    }

    /// Stops logging in, and counts the sessions that the gateway no longer accepts.
    int countLostSessions(DrillRun run) throws Exception {
        close();
        int lost = 0;
        for (var session : sessions) {
            lost += isValid(session, run) ? 0 : 1;
        }
        return lost;
    }

    /// The number of logins that showed an error, after which a person would try again.
    int failed() {
        return failed.get();
    }

    /// Whether the gateway still accepts the session. Retries while the gateway is unavailable.
    private boolean isValid(BrowserSession session, DrillRun run) throws Exception {
        var request = HttpRequest.newBuilder(gateway.resolve("/session"))
                .header("Cookie", session.cookie())
                .timeout(Duration.ofMinutes(1));
        var status = new AtomicInteger();

        run.await("the gateway can read sessions", Duration.ofMinutes(1), () -> {
            status.set(PlainHttp.send(request, BodyHandlers.discarding()).statusCode());
            return !ApiClient.isTransient(status.get());
        });
        return status.get() == 200;
    }

    @Override
    public void close() {
        running.cancel();
    }

    private void logIn() {
        for (int turn = 0; running.wait(PAUSE); turn++) {
            try {
                sessions.add(BrowserSession.open(
                        gateway, people.get(turn % people.size()).login()));
                times.add(Instant.now());
            } catch (IOException _) {
                failed.incrementAndGet();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
