package io.yike.drills.drill;

import io.yike.cli.ClientCredentials;
import io.yike.cli.commands.DataOption;
import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.engine.Folders;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.Service;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.DistrictMap;
import io.yike.demo.stack.DemoPlatform;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// An installation of the Helm chart with the trial's engines, in a namespace of its own. The drill reaches it through
/// node ports, because `kubectl port-forward` ends with its pod.
record KubernetesCell(DrillRun run, DataFolder home) {

    private static final Duration TIMEOUT = Duration.ofMinutes(40);

    /// Pins all later commands to this context, whichever becomes the current one.
    void useContext(String context) throws IOException, InterruptedException {
        var view = List.of("kubectl", "config", "view", "--minify", "--flatten", "--context=" + context);
        Folders.writePrivate(home.of("kubeconfig"), run.processes().exec(view, Map.of(), TIMEOUT));
        kubectl("config", "set-context", "--current", "--namespace=" + namespace());
    }

    String namespace() {
        return ContainerDrill.nameOf(home);
    }

    /// Follows the guide up to the chart, and adds the simulated providers and the map.
    void prepare() throws IOException, InterruptedException {
        String namespace =
                Files.readString(deploy("kubernetes/namespace.yaml")).replace("name: yike", "name: " + namespace());
        kubectl("apply", "--filename=" + Files.writeString(home.of("namespace.yaml"), namespace));
        String key = home.secrets().get("payment-provider");
        Folders.writePrivate(
                home.of("own.env"), "YIKE_PAYMENT_PROVIDER_KEY=%s\nYIKE_LOCK_PROVIDER_KEY=%s\n".formatted(key, key));
        exec(
                deploy("kubernetes/create-secrets").toString(),
                namespace(),
                home.of("own.env").toString());
        kubectl("apply", "--filename=" + deploy("tests/drill-resources.yaml"));
        exec(deploy("kubernetes/trial/start-engines").toString(), namespace());
        kubectl("rollout", "status", "statefulset/providers", "--timeout=15m");
        Path streets = home.of("streets.osm.pbf");
        DistrictMap.write(District.of(run.options().seed()).streets(), streets);
        kubectl("cp", streets.toString(), "providers-0:/map/streets.osm.pbf");
    }

    /// Installs or upgrades to a checkout's chart, and waits until its pods are ready.
    void apply(Path checkout, String tag, String javaOptions) throws IOException, InterruptedException {
        var options = javaOptions.isBlank() ? Map.of() : Map.of("JDK_JAVA_OPTIONS", javaOptions);
        helm(
                "upgrade",
                "--install",
                "yike",
                checkout.resolve("deploy/helm/yike").toString(),
                "--values=" + deploy("kubernetes/trial/values.yaml"),
                "--values=" + deploy("tests/drill-values.yaml"),
                "--set-string=image.tag=" + tag,
                "--set-json=defaults.env=" + JsonMapper.shared().writeValueAsString(options),
                "--wait",
                "--timeout=30m");
    }

    StackAddresses addresses() throws IOException, InterruptedException, StartFailed {
        var gateway = gateway();
        var operator = new ClientCredentials("operator", secret("yike", "YIKE_OPERATOR_SECRET"));
        var passwords = new HashMap<String, String>();
        for (var service : Service.withUris()) {
            passwords.put(
                    "YIKE_" + service.name() + "_DB_PASSWORD",
                    secret("yike-database-" + service.id.replace("-service", ""), "password"));
        }
        String postgres = "jdbc:postgresql://" + address("drill-postgresql", 5432) + "/postgres";
        return new StackAddresses(
                List.of(gateway),
                operator,
                new DemoPlatform(gateway, operator, home).register(),
                Databases.onServer(postgres, "yike_", Optional.empty(), passwords),
                Map.of("gateway", List.of(gateway)),
                URI.create("http://" + address("providers", 8090)),
                home.of("demo"));
    }

    URI gateway() throws IOException, InterruptedException {
        return URI.create("http://" + address("yike-gateway", 8080));
    }

    AmqpAddress broker() throws IOException, InterruptedException {
        return new AmqpAddress(address("drill-rabbitmq", 5672), "yike", secret("yike-trial", "password"), true);
    }

    /// The `host:port` of a Service's node port.
    String address(String service, int port) throws IOException, InterruptedException {
        return read("nodes", "{.items[0].status.addresses[?(@.type=='InternalIP')].address}")
                        .replaceFirst(" .*", "") + ":"
                + read("service/" + service, "{.spec.ports[?(@.port==" + port + ")].nodePort}");
    }

    private String secret(String name, String key) throws IOException, InterruptedException {
        return new String(
                Base64.getDecoder().decode(read("secret/" + name, "{.data." + key + "}")), StandardCharsets.UTF_8);
    }

    private String read(String resource, String path) throws IOException, InterruptedException {
        return kubectl("get", resource, "--output=jsonpath=" + path);
    }

    /// A pod of a service. One that is terminating is not ready.
    record Pod(String name, String service, String image, boolean isReady, int restarts) {}

    List<Pod> pods() throws IOException, InterruptedException {
        return JsonMapper.shared()
                .readTree(kubectl("get", "pods", "--selector=pod-template-hash", "--output=json"))
                .path("items")
                .valueStream()
                .map(pod -> new Pod(
                        pod.at("/metadata/name").asString(),
                        pod.at("/spec/containers/0/name").asString(),
                        pod.at("/spec/containers/0/image").asString(),
                        pod.at("/status/containerStatuses/0/ready").asBoolean(false)
                                && !pod.path("metadata").has("deletionTimestamp"),
                        pod.at("/status/containerStatuses/0/restartCount").asInt(0)))
                .toList();
    }

    void saveLogs(String name) throws IOException, InterruptedException {
        Files.writeString(run.data().log(name + "-events"), kubectl("get", "events"));
        Files.writeString(
                run.data().log(name),
                kubectl("logs", "--selector=app.kubernetes.io/name", "--prefix", "--tail=-1", "--ignore-errors"));
    }

    String kubectl(String... arguments) throws IOException, InterruptedException {
        return exec("kubectl", arguments);
    }

    String helm(String... arguments) throws IOException, InterruptedException {
        return exec("helm", arguments);
    }

    static Path deploy(String file) {
        return DataOption.checkout().resolve("deploy").resolve(file);
    }

    private String exec(String program, String... arguments) throws IOException, InterruptedException {
        var variables = Map.of(
                "KUBECONFIG", home.of("kubeconfig").toString(), "HELM_NAMESPACE", namespace(), "HELM_KUBECONTEXT", "");
        return run.processes()
                .exec(Stream.concat(Stream.of(program), Stream.of(arguments)).toList(), variables, TIMEOUT)
                .strip();
    }
}
