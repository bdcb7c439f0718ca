package io.yike.drills.drill;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.RabbitInstallation;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.api.PlainHttp;
import io.yike.demo.stack.StackOverrides;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import tools.jackson.databind.json.JsonMapper;

/// Three faults in turn: PostgreSQL cannot extend its tables, it cannot write its WAL, and RabbitMQ raises
/// its disk alarm.
@Command(
        name = "disk-full",
        description = "Fills PostgreSQL's disk and raises RabbitMQ's disk alarm. Mounts a tmpfs.",
        footer = {
            "",
            "The drill fills PostgreSQL's disk for at least 20 s, exhausts the WAL, and",
            "raises the alarm. Each must have the effect that docs/operate/backup.md",
            "describes, with no failed request, dead letter, skipped deadline or payment",
            "step, or service restart."
        })
final class DiskFull extends Drill {

    /// How long the disk stays full. It is longer than all retries of an event, so that wrongly counting the
    /// outage as failed attempts would cause dead letters.
    private static final Duration FULL_FOR = Duration.ofSeconds(20);

    /// Makes PostgreSQL continue in the next WAL file, as hours of orders would.
    private static final String SWITCH_WAL = "SELECT pg_logical_emit_message(true, 'drill', ''), pg_switch_wal()";

    private static final Duration WITHIN = Duration.ofMinutes(2);
    private static final int ORDERS = 10;
    private static final String FULL = "disk is full";
    private static final String UNAVAILABLE = "database is unavailable";

    @Override
    List<Program> programs() {
        return List.of(Program.RABBITMQ, Program.onPath("mount", "mount", "util-linux"));
    }

    @Override
    void run(DrillRun run) throws Exception {
        var disk = SmallDisk.mount(run.data().of("disk"));
        run.afterStop(disk::unmount);
        run.start(new StackOverrides() {
            @Override
            public Path postgresFolder(Path usual) {
                return disk.folder().resolve("postgresql");
            }
        });
        var services = pid(run, "services");
        run.startLoad();
        run.awaitOrders(ORDERS);

        fillWhileWalHasRoom(run, disk);
        fillUntilWalHasNone(run, disk);
        raiseBrokerAlarm(run);
        var recovered = run.now();

        run.goal("The services recover without a restart", services.equals(pid(run, "services")), "by process id");
        run.requireNoFailedRequest();
        ServiceQueries.awaitBacklog(run);
        run.checkInvariants();
        int deadLetters =
                ServiceQueries.readAll(run, "SELECT id FROM dead_letter").size();
        run.goal("No event becomes a dead letter", deadLetters == 0, deadLetters + " dead letters");
        int left = overdueWorkCount(run, recovered);
        run.goal("Every deadline and payment step that was due has run", left == 0, left + " are left");
    }

    private static void fillWhileWalHasRoom(DrillRun run, SmallDisk disk) throws Exception {
        var postgres = pid(run, "postgresql");
        // A checkpoint leaves recycled WAL files, so the WAL still has room when the tables have none, as on a
        // real server.
        try (var superuser = superuser(run)) {
            execute(superuser, SWITCH_WAL);
            execute(superuser, "CHECKPOINT");
        }
        run.setHiddenFault(true);
        disk.fill();
        run.note("PostgreSQL's disk is full");
        var refusal = awaitRefusal(run, disk, quote(run), FULL);
        run.goal("A write gets a 503 that names the full disk", is503WithCause(refusal, FULL), describe(refusal));
        run.sleep(FULL_FOR);
        disk.free();
        run.setHiddenFault(false);
        run.note("space is free again");
        run.awaitOrders(ORDERS);
        run.goal(
                "PostgreSQL keeps running while its WAL has room",
                postgres.equals(pid(run, "postgresql")),
                "by process id");
    }

    private static void fillUntilWalHasNone(DrillRun run, SmallDisk disk) throws Exception {
        var quote = quote(run);
        // Connects before filling the disk, because a new connection may then fail with "could not write init
        // file".
        try (var superuser = superuser(run)) {
            run.setHiddenFault(true);
            disk.fill();
            run.await("PostgreSQL has no room for its WAL", WITHIN, () -> {
                try {
                    execute(superuser, SWITCH_WAL);
                } catch (SQLException _) {
                    return Files.readString(run.data().log("postgresql")).contains("PANIC");
                }
                disk.topUp();
                return false;
            });
        }
        run.note("PostgreSQL has stopped, because its WAL has no room");
        var refusal = awaitRefusal(run, disk, quote, UNAVAILABLE);
        run.goal("With a full WAL, a 503 names the database", is503WithCause(refusal, UNAVAILABLE), describe(refusal));
        var token = PlainHttp.send(token(run), BodyHandlers.ofString());
        boolean isUsable = token.statusCode() == 200 || is503WithCause(token, "");
        run.goal("A token request succeeds or gets a 503", isUsable, describe(token));
        disk.free();
        run.setHiddenFault(false);
        run.note("space is free again; the supervisor restarts PostgreSQL");
        run.awaitOrders(ORDERS);
    }

    private static void raiseBrokerAlarm(DrillRun run) throws Exception {
        var orders = run.addresses().database("order-service");
        var raised = run.now();
        setFreeDiskLimit(run, "1000000GB");
        run.note("RabbitMQ's disk alarm blocks all publishers");
        run.await(
                "an event waits in the outbox for ten seconds",
                WITHIN,
                () -> !ServiceQueries.read(
                                orders,
                                "SELECT id FROM outbox_event WHERE occurred_at BETWEEN '%s' AND now() - interval '10 s'"
                                        .formatted(raised))
                        .isEmpty());
        run.awaitOrders(ORDERS);
        int waiting = ServiceQueries.readAll(run, "SELECT id FROM outbox_event").size();
        setFreeDiskLimit(run, "50MB");
        run.note("the alarm is cleared");
        var older = "SELECT id FROM outbox_event WHERE occurred_at < '" + run.now() + "'";
        run.await(
                "the outboxes are published",
                WITHIN,
                () -> ServiceQueries.readAll(run, older).isEmpty());
        run.goal(
                "Orders are accepted during the broker's alarm, and their events follow",
                waiting >= ORDERS,
                waiting + " events waited");
    }

    private static void setFreeDiskLimit(DrillRun run, String limit) throws IOException, InterruptedException {
        var portMapper = run.data().records().list().stream()
                .filter(part -> part.part().equals("rabbitmq-epmd"))
                .findFirst()
                .orElseThrow()
                .address();
        var control = RabbitInstallation.find().orElseThrow().server().resolveSibling("rabbitmqctl");
        run.processes()
                .exec(
                        List.of(control.toString(), "-n", "yike@localhost", "set_disk_free_limit", limit),
                        Map.of(
                                "HOME", run.data().of("rabbitmq").toString(),
                                "ERL_EPMD_PORT", portMapper.substring(portMapper.indexOf(':') + 1),
                                "RABBITMQ_CTL_ERL_ARGS", "-kernel inet_dist_use_interface {127,0,0,1}"),
                        WITHIN);
    }

    /// Counts the deadlines and payment steps that were due before that time and have not run. Each is deleted or
    /// rescheduled when it has run.
    private static int overdueWorkCount(DrillRun run, Instant before) throws SQLException {
        var left = ServiceQueries.readAll(run, "SELECT token FROM deadline WHERE due < '" + before + "'");
        for (var service : List.of("order-service", "booking-service", "recycling-service")) {
            left.addAll(ServiceQueries.read(run.addresses().database(service), """
                    SELECT step::text FROM (SELECT authorisation_id, step_due_at FROM payment
                                            UNION ALL SELECT reference, step_due_at FROM checkout
                                            UNION ALL SELECT reference, step_due_at FROM checkout_refund) AS step
                    WHERE step_due_at < '%s'
                    """.formatted(before)));
        }
        return left.size();
    }

    /// Repeats a request until it gets a 503 with that cause, or another error status. Early requests may succeed,
    /// because a table takes rows until its last page is full.
    private static HttpResponse<String> awaitRefusal(DrillRun run, SmallDisk disk, HttpRequest request, String cause)
            throws Exception {
        var responses = new ArrayList<HttpResponse<String>>();
        run.await("a response says: " + cause, WITHIN, () -> {
            disk.topUp();
            var next = HttpRequest.newBuilder(request, (_, _) -> true)
                    .header("Idempotency-Key", UUID.randomUUID().toString());
            var response = PlainHttp.send(next, BodyHandlers.ofString());
            responses.add(response);
            return response.statusCode() == 503 ? detail(response).contains(cause) : response.statusCode() >= 400;
        });
        return responses.getLast();
    }

    private static boolean is503WithCause(HttpResponse<String> response, String cause) {
        return response.statusCode() == 503
                && response.headers().firstValue("Retry-After").isPresent()
                && detail(response).contains(cause);
    }

    private static String describe(HttpResponse<String> response) {
        return "%d, Retry-After: %s, \"%s\""
                .formatted(
                        response.statusCode(),
                        response.headers().firstValue("Retry-After").orElse("none"),
                        detail(response));
    }

    private static String detail(HttpResponse<String> response) {
        return response.body().startsWith("{")
                ? JsonMapper.shared().readTree(response.body()).path("detail").asString("")
                : "";
    }

    private static HttpRequest quote(DrillRun run) throws IOException, InterruptedException {
        try (var connection = new Connection(run.addresses().gateways(), Clock.systemUTC())) {
            return HttpRequest.newBuilder(run.addresses().gateway().resolve("/v1/quotes"))
                    .timeout(WITHIN)
                    .header(
                            "Authorization",
                            "Bearer "
                                    + new ApiClient(connection, run.addresses().platform()).bearer())
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(run.city().samples().quote()))
                    .build();
        }
    }

    /// Builds a token request. It is a separate case, because identity-service reads its database in a filter,
    /// before any controller.
    private static HttpRequest.Builder token(DrillRun run) {
        var client = run.addresses().platform();
        var login = (client.clientId() + ":" + client.clientSecret()).getBytes(StandardCharsets.UTF_8);
        return HttpRequest.newBuilder(run.addresses().tokenUri())
                .timeout(WITHIN)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("grant_type=client_credentials"));
    }

    private static java.sql.Connection superuser(DrillRun run) throws IOException, SQLException {
        var url = run.addresses().database("order-service").jdbcUrl();
        return ServiceQueries.connect(
                new DatabaseAddress(url, "postgres", run.data().secrets().get("postgresql")));
    }

    private static void execute(java.sql.Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Optional<Long> pid(DrillRun run, String part) throws IOException {
        return run.stack().process(part).map(ProcessHandle::pid);
    }
}
