package io.yike.demo.stack;

import io.yike.cli.process.Part;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Installation;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.OneProcessPart;
import io.yike.cli.stack.Service;
import io.yike.cli.stack.ServicePart;
import io.yike.cli.stack.ServiceProgram;
import io.yike.cli.stack.ServicePrograms;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.Variables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the processes that run the services of a [LocalStack]. Each process can run another release.
final class ServiceProcesses {

    private final Installation installation;
    private final DataFolder data;
    private final Layout layout;
    private final StackOverrides overrides;
    private final Map<Path, ServicePrograms> releases = new HashMap<>();
    private @Nullable Variables variables;

    ServiceProcesses(Installation installation, DataFolder data, Layout layout, StackOverrides overrides) {
        this.installation = installation;
        this.data = data;
        this.layout = layout;
        this.overrides = overrides;
    }

    /// The names of the service processes, in the order in which they start.
    static List<String> names(Layout layout) {
        Stream<String> kinds = layout instanceof Layout.OneProcess
                ? Stream.of(OneProcessPart.NAME)
                : Stream.of(Service.values()).map(service -> service.id);
        return kinds.flatMap(kind ->
                        IntStream.range(0, layout.instances()).mapToObj(number -> Service.instance(kind, number)))
                .toList();
    }

    /// The service instances that run in a process.
    static Stream<ServicePart> services(Part process) {
        return process instanceof OneProcessPart shared ? shared.services().stream() : Stream.of((ServicePart) process);
    }

    /// Unpacks the programs ahead of time, which needs no engine.
    void unpack() throws IOException, StartFailed {
        for (var name : names(layout)) {
            var _ = programs(name);
        }
    }

    /// Sets the environment variables with which the processes reach each other and the engines.
    synchronized void connect(Variables addresses) {
        variables = addresses;
    }

    List<Part> all() throws IOException, StartFailed {
        var parts = new ArrayList<Part>();
        for (var name : names(layout)) {
            if (overrides.startsWithStack(name)) {
                parts.add(named(name));
            }
        }
        return parts;
    }

    synchronized Part named(String name) throws IOException, StartFailed {
        int position = names(layout).indexOf(name);
        if (position < 0) {
            throw new IllegalArgumentException("there is no part " + name);
        }
        int number = position % layout.instances();
        List<ServicePart> usual = programs(name).parts(Objects.requireNonNull(variables)).stream()
                .filter(part -> part.name().equals(part.program().service().instance(number)))
                .filter(part ->
                        layout instanceof Layout.OneProcess || part.name().equals(name))
                .toList();
        var instances = new ArrayList<ServicePart>();
        for (var part : usual) {
            instances.add(withOverrides(part));
        }
        return layout instanceof Layout.OneProcess shared
                ? new OneProcessPart(name, instances, shared, data)
                : instances.getFirst();
    }

    private ServicePart withOverrides(ServicePart part) throws IOException {
        var environment = new LinkedHashMap<>(part.environment());
        overrides.editVariables(part.name(), environment);
        var usual = part.program();
        var classPath = overrides.classPath(part.name(), usual.classPath());
        return part.with(new ServiceProgram(usual.service(), usual.mainClass(), classPath), environment);
    }

    private synchronized ServicePrograms programs(String process) throws IOException, StartFailed {
        Path release = overrides.release(process, installation.root());
        var programs = releases.get(release);
        if (programs == null) {
            Path folder = releases.isEmpty()
                    ? data.of("programs")
                    : data.of("programs").resolve("release-" + (releases.size() + 1));
            programs = ServicePrograms.unpack(new Installation(release), data, folder);
            releases.put(release, programs);
        }
        return programs;
    }
}
