package io.yike.drills.drill;

import io.yike.cli.process.StopPolicy;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.Service;
import io.yike.demo.stack.StackOverrides;
import io.yike.drills.check.ProcessMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "two-instances",
        description = "Keeps one of each service's two instances dead in turn, without a load balancer.",
        footer = {
            "",
            "The clients use one gateway that stays up. From each kill until the instance",
            "is healthy again, the goal is a gap of at most 5 s between accepted orders,",
            "and between successful logins. No order may fail, and no session may be lost.",
            "The pause between orders counts as a gap, so use a rate of at least 0.5.",
            "",
            "Caches could hide a dependence on the first identity-service. So at the end,",
            "an order-service starts while that instance is dead, and must accept orders",
            "alone. On Linux, the drill also prints the memory of all servers, as the sum",
            "of their proportional set sizes."
        })
final class TwoInstances extends Drill {

    private static final Duration LONGEST_GAP = Duration.ofSeconds(5);
    private static final List<String> SERVICES =
            Service.withUris().stream().map(service -> service.id).toList();

    @Option(
            names = "--dead-seconds",
            paramLabel = "N",
            description = "How long each instance stays dead before it is started again (default: ${DEFAULT-VALUE}).")
    private int deadSeconds = 120;

    @Option(
            names = "--services",
            paramLabel = "NAME",
            split = ",",
            description = "Only these services, such as order-service (default: all except the gateway).")
    private List<String> services = new ArrayList<>();

    /// The time from an instance's death until it is healthy again.
    record Outage(String service, Instant from, Instant until) {

        /// The longest time between two successes that overlaps this outage. Without a success before or after
        /// it, the outage's own start or end counts.
        Duration longestGap(List<Instant> successes) {
            Duration longest = Duration.ZERO;
            Instant previous = from;
            Instant end = until;
            for (Instant success : successes.stream().sorted().toList()) {
                if (success.isAfter(until)) {
                    end = success;
                    break;
                }
                if (success.isAfter(from)) {
                    longest = longer(longest, Duration.between(previous, success));
                }
                previous = success;
            }
            return longer(longest, Duration.between(previous, end));
        }

        private static Duration longer(Duration one, Duration other) {
            return one.compareTo(other) > 0 ? one : other;
        }
    }

    @Override
    void validate() {
        if (deadSeconds < 1) {
            throw misuse("--dead-seconds must be at least 1");
        }
        if (!SERVICES.containsAll(services)) {
            throw misuse("--services must be among " + String.join(", ", SERVICES));
        }
    }

    @Override
    void run(DrillRun run) throws Exception {
        run.editAddresses(stack -> stack.withGateways(List.of(stack.gateway())));
        run.start(new Layout.Separate(2), Map.of(), StackOverrides.NONE);
        try (var logins =
                new BrowserLogins(run.addresses().gateway(), run.city().players())) {
            run.startLoad();
            logins.start();
            run.awaitOrders(30);
            awaitWarmUp(run, logins);
            noteMemory(run);

            var outages = new ArrayList<Outage>();
            for (String service : services.isEmpty() ? SERVICES : services) {
                Instant killed = kill(run, service);
                run.sleep(Duration.ofSeconds(deadSeconds));
                run.stack().resume(List.of(service));
                outages.add(new Outage(service, killed, run.now()));
            }
            run.awaitOrders(1);
            awaitLogin(run, logins);
            noteMemory(run);
            outages.forEach(outage -> checkGaps(run, outage, logins));

            startWithoutTheFirstIssuer(run);
            int lost = logins.countLostSessions(run);
            run.goal(
                    "No session is lost",
                    lost == 0,
                    lost + " lost of " + logins.sessions().size() + "; " + logins.failed() + " logins failed");
        }
    }

    /// A running service caches its token and the keys for longer than an outage of this drill. A new one has neither.
    private static void startWithoutTheFirstIssuer(DrillRun run) throws Exception {
        kill(run, Service.IDENTITY.id);
        kill(run, Service.ORDER.id);
        run.stack().resume(List.of(Service.ORDER.id));
        Instant alone = kill(run, Service.ORDER.instance(1));
        int before = run.traffic().acknowledged();
        run.awaitGoal(
                "An order-service that starts while the first identity-service is dead accepts ten orders",
                alone,
                () -> run.traffic().acknowledged() >= before + 10);
        run.requireNoFailedOrder();
        run.stack().resume(List.of(Service.IDENTITY.id, Service.ORDER.instance(1)));
        run.requireDeliverySince(alone);
    }

    private static Instant kill(DrillRun run, String instance) {
        run.note("killing " + instance);
        Instant now = run.now();
        run.stack().retire(instance, StopPolicy.KILL);
        return now;
    }

    /// Cold JVMs can saturate a small machine for minutes, and then miss the goal without any fault.
    private static void awaitWarmUp(DrillRun run, BrowserLogins logins) throws Exception {
        run.note("waiting until logins are quick");
        run.await("15 logins succeed within 30 s; on a slow machine, lower --rate", Duration.ofMinutes(10), () -> {
            Instant since = run.now().minusSeconds(30);
            return logins.times().stream().filter(since::isBefore).count() >= 15;
        });
    }

    private static void awaitLogin(DrillRun run, BrowserLogins logins) throws Exception {
        int before = logins.times().size();
        run.await(
                "somebody logs in", Duration.ofMinutes(3), () -> logins.times().size() > before);
    }

    private static void checkGaps(DrillRun run, Outage outage, BrowserLogins logins) {
        Duration orderGap = outage.longestGap(run.traffic().acknowledgementTimes());
        Duration loginGap = outage.longestGap(logins.times());
        run.speedGoal(
                "With one " + outage.service() + " dead, no gap exceeds " + LONGEST_GAP.toSeconds() + " s",
                LONGEST_GAP,
                Outage.longer(orderGap, loginGap),
                "orders " + DrillReport.seconds(orderGap) + " s, logins " + DrillReport.seconds(loginGap)
                        + " s, within "
                        + Duration.between(outage.from(), outage.until()).toSeconds() + " s");
    }

    private static void noteMemory(DrillRun run) {
        long kibibytes = ProcessHandle.current()
                .descendants()
                .mapToLong(ProcessMemory::kibibytes)
                .sum();
        if (kibibytes > 0) {
            run.note("memory of all instances, PostgreSQL, Redis, RabbitMQ and the simulators: " + kibibytes / 1024
                    + " MiB");
        }
    }
}
