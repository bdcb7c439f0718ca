package io.yike.drills.drill;

import io.yike.cli.ClientCredentials;
import io.yike.cli.commands.DataOption;
import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.DistrictMap;
import io.yike.demo.stack.DemoPlatform;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A real city that `deploy/compose` runs from a drill's folder, in a Compose project of its own.
///
/// @param home holds a folder with copies of a checkout's Compose files
record ComposeCity(DrillRun run, DataFolder home) {

    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final List<String> FILES = List.of(
            "docker-compose.yml",
            "deploy/compose",
            "deploy/compose.env.example",
            "deploy/postgres/10-databases.sh",
            "deploy/rabbitmq/with-accounts.sh");

    /// Copies a checkout's Compose files, and writes the settings.
    void create(Path checkout, String tag) throws IOException, InterruptedException {
        checkOut(checkout);
        // The script names a class of its own release.
        Path script = file("deploy/compose");
        Files.writeString(script, Files.readString(script).replace("yike/cli", "yike/cli:" + tag));
        script(
                "init",
                "--name=Drill",
                "--country=CN",
                "--streets=" + drawStreets(),
                "--public-url=http://127.0.0.1:" + run.freePort());
        addDrillSettings(tag);
    }

    /// Replaces the files that `git pull` would.
    void checkOut(Path checkout) throws IOException {
        for (String name : List.of("postgres", "rabbitmq", "map", "keys", "languages")) {
            Files.createDirectories(file("deploy/" + name));
        }
        for (String name : FILES) {
            Files.copy(checkout.resolve(name), file(name), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.copy(
                DataOption.checkout().resolve("deploy/tests/drill.yml"),
                file("docker-compose.override.yml"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    private Path drawStreets() throws IOException {
        Path streets = home.of("streets.osm.pbf");
        DistrictMap.write(District.of(run.options().seed()).streets(), streets);
        return streets;
    }

    private void addDrillSettings(String tag) throws IOException {
        set("DRILL_TAG", tag);
        for (String name : List.of("YIKE_AMQP_PORT", "DRILL_POSTGRES_PORT", "DRILL_PROVIDERS_PORT")) {
            set(name, Integer.toString(run.freePort()));
        }
        for (String provider : List.of("YIKE_PAYMENT_PROVIDER", "YIKE_LOCK_PROVIDER")) {
            set(provider, "http");
            set(provider + "_URL", "http://providers:8090");
            set(provider + "_KEY", home.secrets().get("payment-provider"));
        }
    }

    void set(String variable, String value) throws IOException {
        var lines = new ArrayList<>(Files.readAllLines(file(".env")));
        lines.removeIf(line -> line.startsWith(variable + "="));
        lines.add(variable + "=" + value);
        Files.write(file(".env"), lines);
    }

    Path file(String name) {
        return home.of(project()).resolve(name);
    }

    Path map() {
        return file("deploy/map/streets.osm.pbf");
    }

    URI gateway() throws IOException {
        return URI.create(variables().getOrDefault("YIKE_PUBLIC_URL", ""));
    }

    StackAddresses addresses() throws IOException, StartFailed {
        var variables = variables();
        var gateway = gateway();
        var operator = new ClientCredentials("operator", variables.getOrDefault("YIKE_OPERATOR_SECRET", ""));
        String postgres = "jdbc:postgresql://127.0.0.1:" + variables.get("DRILL_POSTGRES_PORT") + "/postgres";
        return new StackAddresses(
                List.of(gateway),
                operator,
                new DemoPlatform(gateway, operator, home).register(),
                Databases.onServer(postgres, "", Optional.empty(), variables),
                Map.of("gateway", List.of(gateway)),
                URI.create("http://127.0.0.1:" + variables.get("DRILL_PROVIDERS_PORT")),
                home.of("demo"));
    }

    AmqpAddress broker() throws IOException {
        var variables = variables();
        return new AmqpAddress(
                "127.0.0.1:" + variables.get("YIKE_AMQP_PORT"),
                "yike",
                variables.getOrDefault("YIKE_AMQP_PASSWORD", ""),
                true);
    }

    /// The values in `.env`, with any quotes.
    Map<String, String> variables() throws IOException {
        return Files.readAllLines(file(".env")).stream()
                .filter(line -> line.matches("\\w+=.*"))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(line -> line[0], line -> line[1], (_, later) -> later));
    }

    void saveLogs(String name) throws IOException, InterruptedException {
        Files.writeString(run.data().log(name), compose("logs", "--no-color"));
    }

    String project() {
        return ContainerDrill.nameOf(home);
    }

    String container(String part) {
        return project() + "-" + part + "-1";
    }

    String address(String part) throws IOException, InterruptedException {
        return inspect(part, "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}");
    }

    /// The address as `/proc/net/tcp` shows it.
    String kernelAddress(String part) throws IOException, InterruptedException {
        var bytes = ByteBuffer.wrap(InetAddress.ofLiteral(address(part)).getAddress());
        return HexFormat.of()
                .withUpperCase()
                .toHexDigits(bytes.order(ByteOrder.LITTLE_ENDIAN).getInt());
    }

    String inspect(String part, String format) throws IOException, InterruptedException {
        return docker("inspect", "--format=" + format, container(part));
    }

    /// Removes the container's network interface, so its peers get no reset.
    void disconnect(String part) throws IOException, InterruptedException {
        docker("network", "disconnect", project() + "_inside", container(part));
    }

    /// Connects the container at the lowest free address.
    void connect(String part) throws IOException, InterruptedException {
        docker("network", "connect", "--alias=" + part, project() + "_inside", container(part));
    }

    String script(String... arguments) throws IOException, InterruptedException {
        return exec(List.of(file("deploy/compose").toString()), arguments);
    }

    String compose(String... arguments) throws IOException, InterruptedException {
        return exec(List.of("docker", "compose", "--project-directory=" + file("")), arguments);
    }

    String docker(String... arguments) throws IOException, InterruptedException {
        return exec(List.of("docker"), arguments);
    }

    /// Replaces the user's Compose variables, which could name a real city.
    private String exec(List<String> program, String... arguments) throws IOException, InterruptedException {
        var variables = Map.of(
                "COMPOSE_PROJECT_NAME",
                project(),
                "COMPOSE_FILE",
                file("docker-compose.yml") + ":" + file("docker-compose.override.yml"));
        return run.processes()
                .exec(Stream.concat(program.stream(), Stream.of(arguments)).toList(), variables, TIMEOUT)
                .strip();
    }
}
