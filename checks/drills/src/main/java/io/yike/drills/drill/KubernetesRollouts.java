package io.yike.drills.drill;

import io.yike.cli.commands.DataOption;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

@Command(
        name = "kubernetes",
        description = "Installs the Helm chart, upgrades it, deletes pods, and rolls back.",
        footer = {
            "",
            "The chart runs with the trial's engines, under the restricted profile. The",
            "gateway, order-, store- and dispatch-service have two replicas. No request may",
            "fail after its retries, and no container of this release may crash.",
            "",
            "upgrade   `helm upgrade` from the last release's chart and images.",
            "test      `helm test` passes, the map has streets, and RabbitMQ exports the",
            "          metrics that the alerts use.",
            "delete    One pod of each replicated service is deleted. Then the only pods of",
            "          identity-, booking- and recycling-service are deleted, and then",
            "          those of PostgreSQL, RabbitMQ and Redis.",
            "rollback  `helm rollback` starts the last release on the migrated databases.",
            "",
            "Without the step upgrade, the drill installs this release."
        })
final class KubernetesRollouts extends ContainerDrill {

    private static final List<String> REPLICATED =
            List.of("gateway", "order-service", "store-service", "dispatch-service");

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "The kubectl context of a test cluster with one node, such as kind-kind. Required.")
    private String context = "";

    private final Set<String> crashed = new TreeSet<>();

    @Override
    List<String> steps() {
        return List.of(UPGRADE, "test", "delete", "rollback");
    }

    @Override
    void validate() {
        if (context.isBlank()) {
            throw misuse("--context must name the test cluster");
        }
        super.validate();
        if (includes("rollback") && (previousRelease().isEmpty() || !(includes(UPGRADE) || keepsInstallation()))) {
            throw misuse("the step rollback needs --from, and an installation that the step upgrade has upgraded");
        }
    }

    @Override
    List<Program> programs() {
        return List.of(
                Program.onPath("kubectl", "kubernetes-client", "kubernetes-client"),
                Program.onPath("helm", "helm", "kubernetes-helm"));
    }

    @Override
    void run(DrillRun run) throws Exception {
        var begun = run.now();
        var cell = new KubernetesCell(run, home(run));
        install(run, cell);
        begin(run, cell.addresses(), cell.broker());
        if (includes(UPGRADE)) {
            requireTag(run, cell, "Before the upgrade", PREVIOUS_TAG);
            beforeFault(run, "running helm upgrade");
            cell.apply(DataOption.checkout(), CURRENT_TAG, javaOptions());
            requireTag(run, cell, "After the upgrade", CURRENT_TAG);
            awaitRecovery(run);
        }
        if (includes("test")) {
            test(run, cell);
        }
        if (includes("delete")) {
            delete(run, cell, REPLICATED, "--grace-period=1");
            delete(run, cell, List.of("identity-service", "booking-service", "recycling-service"), "--grace-period=-1");
            beforeFault(run, "deleting the pods of PostgreSQL, RabbitMQ and Redis");
            cell.kubectl("delete", "pod", "yike-postgresql-0", "yike-rabbitmq-0", "yike-redis-0");
            cell.kubectl("rollout", "status", "statefulset", "--timeout=15m");
            awaitRecovery(run);
        }
        if (includes("rollback")) {
            awaitPods(run, cell);
            cell.saveLogs("pods-before-rollback");
            beforeFault(run, "running helm rollback");
            cell.helm("rollback", "yike", "--wait", "--timeout=30m");
            requireTag(run, cell, "After the rollback", PREVIOUS_TAG);
        }
        finish(run, begun);
        awaitPods(run, cell);
        run.goal("No pod crashes", crashed.isEmpty(), "crashed: " + crashed);
    }

    private void install(DrillRun run, KubernetesCell cell) throws Exception {
        cell.useContext(context);
        if (!keepsInstallation()) {
            run.beforeStop(() -> cell.kubectl("delete", "namespace", cell.namespace(), "--wait=false"));
        }
        run.beforeStop(() -> cell.saveLogs("pods"));
        if (cell.helm("list", "--deployed", "--short").lines().noneMatch("yike"::equals)) {
            run.note("starting the engines in the namespace " + cell.namespace());
            cell.prepare();
            run.note("installing the chart");
            if (includes(UPGRADE)) {
                cell.apply(previousRelease().orElseThrow(), PREVIOUS_TAG, javaOptions());
            } else {
                cell.apply(DataOption.checkout(), CURRENT_TAG, javaOptions());
            }
        }
        awaitPods(run, cell);
        awaitHealth(run, cell.gateway());
    }

    private static void test(DrillRun run, KubernetesCell cell) throws Exception {
        run.note("running helm test");
        boolean hasPassed = cell.helm("test", "yike").contains("Succeeded");
        run.goal("helm test passes", hasPassed, hasPassed ? "it did" : "the chart has no test");

        var map = cell.gateway().resolve("/map/about.json");
        run.awaitGoal(
                "The map has streets",
                run.now(),
                () -> JsonMapper.shared()
                                .readTree(get(map).orElse("{}"))
                                .path("streets")
                                .asInt(0)
                        > 0);

        String metrics = "http://" + cell.address("drill-rabbitmq", 15692) + "/metrics";
        String exported = get(URI.create(metrics)).orElse("")
                + get(URI.create(metrics + "/detailed?family=queue_coarse_metrics&family=queue_consumer_count"))
                        .orElse("");
        var missing = Pattern.compile("rabbitmq_\\w+")
                .matcher(Files.readString(KubernetesCell.deploy("prometheus/alerts.yaml")))
                .results()
                .map(MatchResult::group)
                .filter(name -> !exported.contains("\n" + name + " ") && !exported.contains("\n" + name + "{"))
                .toList();
        run.goal("RabbitMQ exports the metrics of the alerts", missing.isEmpty(), "missing: " + missing);
    }

    /// Deletes one pod of each service at once.
    private void delete(DrillRun run, KubernetesCell cell, List<String> services, String gracePeriod) throws Exception {
        var pods = awaitPods(run, cell);
        var command = new ArrayList<>(List.of("delete", "pod", gracePeriod));
        for (String service : services) {
            command.add(pods.stream()
                    .filter(pod -> pod.service().equals(service))
                    .findFirst()
                    .orElseThrow()
                    .name());
        }
        beforeFault(run, "deleting a pod of " + String.join(", ", services));
        cell.kubectl(command.toArray(String[]::new));
        awaitPods(run, cell);
        awaitRecovery(run);
    }

    private void requireTag(DrillRun run, KubernetesCell cell, String when, String tag) throws Exception {
        var pods = awaitPods(run, cell);
        long tagged =
                pods.stream().filter(pod -> pod.image().endsWith(":" + tag)).count();
        run.goal(when + ", every pod has the image " + tag, tagged == pods.size(), tagged + " of " + pods.size());
    }

    /// Waits until exactly the wanted pods run, and records their crashes.
    private List<KubernetesCell.Pod> awaitPods(DrillRun run, KubernetesCell cell) throws Exception {
        run.await("all pods are ready", STARTS_WITHIN, () -> {
            run.sleep(Duration.ofSeconds(3));
            var pods = cell.pods();
            pods.stream().filter(pod -> pod.restarts() > 0).forEach(pod -> crashed.add(pod.name()));
            return pods.size() == SERVICES.size() + REPLICATED.size()
                    && pods.stream().allMatch(KubernetesCell.Pod::isReady);
        });
        return cell.pods();
    }
}
