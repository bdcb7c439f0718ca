package io.yike.cli.commands;

import io.yike.cli.backup.Durability;
import io.yike.cli.engine.Folders;
import io.yike.cli.engine.RabbitInstallation;
import io.yike.cli.process.JdkAdvisory;
import io.yike.cli.process.Ports;
import io.yike.cli.settings.HeapLimit;
import io.yike.cli.settings.InvalidSettings;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.ExternalRedis;
import io.yike.cli.stack.Installation;
import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.SupervisorLock;
import io.yike.engines.Binaries;
import io.yike.engines.Executables;
import io.yike.engines.InstalledEngines;
import io.yike.engines.OrdinaryUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "doctor",
        description = {
            "Checks whether this machine can run Yike, and suggests fixes.",
            "It checks PostgreSQL and Redis, and whether PostgreSQL's settings could lose committed transactions.",
            "It also checks a mini program's settings."
        })
final class DoctorCommand implements Callable<Integer> {

    private static final long MEBIBYTE = 1 << 20;
    private static final long DEMO_MEMORY_MEBIBYTES = 3_000;
    private static final long CITY_MEMORY_MEBIBYTES = 1_700;
    private static final long DISK_MEBIBYTES = 2_000;
    private static final int[] PORTS = {8080, 8081, 8082, 8083, 8084, 8085, 8086, 8087, 8090, 5432, 6379, 5672};

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private ServerOptions server = new ServerOptions();

    private final Console console = new Console(System.out);
    private boolean canRun = true;

    @Override
    public Integer call() throws IOException {
        console.line("ok    JDK " + Runtime.version() + " at " + System.getProperty("java.home"));
        JdkAdvisory.warning(Runtime.version()).ifPresent(warning -> console.line("WARN  " + warning));
        checkMemory();
        checkDisk();
        checkPorts();
        checkUser();
        checkEngines();
        checkBroker();
        checkSettings();
        checkDurability();
        String command = isRealCity() ? "yike serve" : "./yike up";
        console.line(canRun ? "this machine can run " + command : "this machine cannot run " + command + " yet");
        return canRun ? Yike.OK : Yike.FAILED;
    }

    private boolean isRealCity() {
        return Files.exists(data.folder().of(Settings.FILE));
    }

    private void checkMemory() {
        long total = HeapLimit.machineMebibytes();
        long needed = isRealCity() ? CITY_MEMORY_MEBIBYTES : DEMO_MEMORY_MEBIBYTES;
        check(
                total >= needed,
                "memory: %,d MB, %d processors"
                        .formatted(total, Runtime.getRuntime().availableProcessors()),
                "the parts need about %,d MB: close other programs or use a larger machine".formatted(needed));
    }

    private void checkDisk() throws IOException {
        var existing = nearestExisting(data.folder().root());
        var free = Files.getFileStore(existing).getUsableSpace() / MEBIBYTE;
        check(
                free >= DISK_MEBIBYTES,
                "disk: %,d MB free at %s".formatted(free, data.folder().root()),
                "free %,d MB, or name another folder with --data".formatted(DISK_MEBIBYTES));
        check(Files.isWritable(existing), "data folder is writable", "choose a writable folder with --data");
    }

    private void checkPorts() throws IOException {
        if (SupervisorLock.holder(data.folder()).isPresent()) {
            console.line("ok    ports: a stack of this folder is running (./yike status)");
            return;
        }
        var busy = IntStream.of(PORTS)
                .filter(port -> !Ports.isFree(port))
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(", "));
        console.line(
                busy.isEmpty()
                        ? "ok    ports: all default ports are free"
                        : "ok    ports: " + busy + " are in use; free ports are chosen instead and printed");
    }

    private void checkUser() {
        try {
            console.line("ok    PostgreSQL can run as "
                    + switch (OrdinaryUser.find()) {
                        case OrdinaryUser.CurrentUser() -> "this user";
                        case OrdinaryUser.Namespace() -> "nobody in a user namespace";
                        case OrdinaryUser.Nobody() -> "the user nobody";
                    });
        } catch (IOException e) {
            check(false, "user", String.valueOf(e.getMessage()));
        }
    }

    /// Runs the programs from a temporary folder on the disk where a start would unpack them, which may forbid
    /// programs.
    private void checkEngines() throws IOException {
        Path place = nearestExisting(new Installation(DataOption.checkout()).cache(data.folder()));
        if (!Files.isWritable(place)) {
            check(false, "engines", "they cannot be unpacked into " + place + "; run this as the folder's owner");
            return;
        }
        Path trial = Files.createTempDirectory(place, "yike-doctor");
        try {
            var binaries = new Binaries(trial, isRealCity() ? InstalledEngines.find() : InstalledEngines.NONE);
            console.line(
                    "ok    runs: " + Executables.version(binaries.postgres().resolve("bin/postgres")));
            console.line("ok    runs: " + Executables.version(binaries.redis()).replaceFirst(" sha=.*", ""));
        } catch (IOException e) {
            if (isRealCity()) {
                console.line("WARN  unless the city uses external servers: " + e.getMessage());
            } else {
                check(false, "engines", String.valueOf(e.getMessage()));
            }
        } finally {
            Folders.delete(trial);
        }
    }

    private static Path nearestExisting(Path path) {
        return Files.exists(path) ? path : nearestExisting(path.resolveSibling(""));
    }

    private void checkBroker() {
        var configured = System.getenv("YIKE_AMQP_ADDRESSES");
        if (configured != null && !configured.isBlank()) {
            console.line("ok    AMQP: the broker at " + configured + ", from YIKE_AMQP_ADDRESSES");
            return;
        }
        var rabbit = RabbitInstallation.find().map(RabbitInstallation::server).map(Path::toString);
        var requested = System.getenv().getOrDefault("YIKE_BROKER", "");
        switch (requested) {
            case "" ->
                console.line("ok    AMQP: " + rabbit.orElse("no rabbitmq-server here; the embedded Qpid is used"));
            case "qpid" -> console.line("ok    AMQP: the embedded Qpid, from YIKE_BROKER");
            case "rabbitmq" ->
                check(
                        rabbit.isPresent(),
                        "AMQP: " + rabbit.orElse("RabbitMQ, from YIKE_BROKER"),
                        "there is no rabbitmq-server on this machine; install it, or unset YIKE_BROKER");
            default -> check(false, "AMQP", "YIKE_BROKER must be rabbitmq or qpid, not " + requested);
        }
    }

    /// Checks a real city's settings, and the mini program and external Redis that they name.
    private void checkSettings() {
        var folder = data.folder();
        if (Files.notExists(folder.of(Settings.FILE))) {
            return;
        }
        try {
            var settings = Settings.read(folder.root(), System.getenv());
            settings.requireChoices();
            var secrets = Secrets.in(folder.of(Secrets.FILE));
            for (String line : MiniProgramCheck.describe(settings, secrets, System.getenv())) {
                canRun &= !line.startsWith("FAIL");
                console.line(line);
            }
            var redis = ExternalRedis.of(settings, secrets, System.getenv());
            console.line("ok    Redis: " + (redis.isPresent() ? redis.get().check() : "Yike runs its own"));
        } catch (InvalidSettings e) {
            check(false, "settings", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            check(false, "Redis", String.valueOf(e.getMessage()));
        }
    }

    /// Checks PostgreSQL's durability. Its warnings do not keep Yike from running, so they do not change the exit
    /// code.
    private void checkDurability() throws IOException {
        try {
            var configured = server.databases(System.getenv());
            if (configured.isPresent()) {
                Durability.describe(configured.get()).forEach(console::line);
            } else if (SupervisorLock.holder(data.folder()).isPresent()) {
                try (var databases = Databases.open(DataOption.checkout(), data.folder(), System.getenv(), console)) {
                    Durability.describe(databases.byService()).forEach(console::line);
                }
            } else {
                console.line("      PostgreSQL's durability is checked only while the city runs, or with --postgresql");
            }
        } catch (SQLException | StartFailed e) {
            console.line("WARN  checking PostgreSQL's durability failed: " + e.getMessage());
        }
    }

    private void check(boolean good, String what, String advice) {
        canRun &= good;
        console.line(good ? "ok    " + what : "FAIL  " + what + ": " + advice);
    }
}
