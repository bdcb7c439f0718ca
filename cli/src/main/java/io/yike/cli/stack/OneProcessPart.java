package io.yike.cli.stack;

import io.yike.cli.oneprocess.OneProcess;
import io.yike.cli.process.Health;
import io.yike.cli.process.JavaProgram;
import io.yike.cli.process.JvmOptions;
import io.yike.cli.process.Launch;
import io.yike.cli.process.Part;
import io.yike.cli.process.StopPolicy;
import io.yike.cli.settings.HeapLimit;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All services in one JVM. It is healthy when each of them is.
public record OneProcessPart(String name, List<ServicePart> services, Layout.OneProcess layout, DataFolder data)
        implements Part {

    public static final String NAME = "services";

    /// A name instead of a class literal, because the class needs Spring, which the command line does not have.
    private static final String MAIN = "io.yike.cli.oneprocess.OneProcess";

    OneProcessPart(List<ServicePart> services, Layout.OneProcess layout, DataFolder data) {
        this(NAME, services, layout, data);
    }

    @Override
    public String address() {
        return services.getLast().address();
    }

    @Override
    public String healthAddress() {
        return services.stream()
                .map(service -> service.name() + "=" + service.healthAddress())
                .collect(Collectors.joining(" "));
    }

    @Override
    public OptionalInt listensOn() {
        return services.getLast().listensOn();
    }

    @Override
    public Path log() {
        return data.log(name());
    }

    @Override
    public Launch prepare() throws IOException {
        Path plans = Files.createDirectories(data.of("programs").resolve("plans"));
        var arguments = new ArrayList<>(List.of(data.logs().toString()));
        var libraries = new LinkedHashSet<Path>();
        var environment = new LinkedHashMap<String, String>();
        for (var service : inStartOrder()) {
            List<Path> classPath = service.program().classPath();
            var plan = Stream.concat(
                    Stream.of(service.program().mainClass()), classPath.stream().map(Path::toString));
            arguments.add(
                    Files.write(plans.resolve(service.name()), plan.toList()).toString());
            libraries.addAll(classPath.subList(1, classPath.size()));
            String prefix = service.name().toUpperCase(Locale.ROOT).replace('-', '_') + "__";
            service.environment().forEach((name, value) -> environment.put(prefix + name, value));
        }
        long forOrders = services.stream().filter(OneProcessPart::isForOrders).count();
        arguments.add(1 + (int) forOrders, OneProcess.THEN);
        libraries.add(launcher());
        var flags = new ArrayList<String>();
        if (layout.isOptimised()) {
            flags.addAll(JvmOptions.server(HeapLimit.parse(layout.heap()).mebibytes()));
        } else {
            flags.addAll(JvmOptions.QUICK_START);
            flags.add("-Xmx" + layout.heap());
        }
        String classPath = libraries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        return new Launch(
                JavaProgram.onClassPath(classPath, MAIN, flags, arguments), environment, data.of("services"), log());
    }

    /// The gateway is first, so that it can answer 503 for the others. The services for orders follow.
    private List<ServicePart> inStartOrder() {
        return services.stream()
                .sorted(Comparator.comparing(
                                (ServicePart part) -> part.program().service() != Service.GATEWAY)
                        .thenComparing(part -> part.program().service().purpose))
                .toList();
    }

    /// Whether the services that an order needs are healthy. The others may still be starting.
    public boolean isReadyForOrders() {
        return inStartOrder().reversed().stream()
                .filter(OneProcessPart::isForOrders)
                .noneMatch(service -> service.health() instanceof Health.Down);
    }

    private static boolean isForOrders(ServicePart service) {
        return service.program().service().purpose != Service.Purpose.OTHER;
    }

    /// A copy of this module's jar, so that a new build changes nothing under a running stack.
    private Path launcher() throws IOException {
        try {
            var source =
                    Objects.requireNonNull(Layout.class.getProtectionDomain().getCodeSource());
            Path code = Path.of(Objects.requireNonNull(source.getLocation()).toURI());
            return Files.isDirectory(code)
                    ? code
                    : Files.write(data.of("programs").resolve(name + "-launcher.jar"), Files.readAllBytes(code));
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    /// The last to start is polled first, so the others are not polled over and over during the start.
    @Override
    public Health health() {
        for (var service : inStartOrder().reversed()) {
            if (service.health() instanceof Health.Down(String reason)) {
                return Health.down(service.name() + " " + reason);
            }
        }
        return Health.UP;
    }

    @Override
    public StopPolicy stopPolicy() {
        return services.getFirst().stopPolicy();
    }

    /// Long enough for nine services to start, and for slow migrations after an upgrade.
    @Override
    public Duration startTimeout() {
        return Duration.ofMinutes(15);
    }
}
