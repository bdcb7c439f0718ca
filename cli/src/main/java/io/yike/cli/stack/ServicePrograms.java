package io.yike.cli.stack;

import io.yike.cli.process.HealthProbe;
import io.yike.cli.process.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// The unpacked programs of all services, and the parts that run them.
public record ServicePrograms(Map<Service, ServiceProgram> programs, DataFolder data) {

    /// How many services start at a time. Starting more than one per CPU makes the whole start slower.
    public static final int STARTED_AT_ONCE = Math.max(2, Runtime.getRuntime().availableProcessors());

    /// Unpacks all services, as many at a time as there are processors.
    public static ServicePrograms unpack(Installation installation, DataFolder data) throws IOException, StartFailed {
        return unpack(installation, data, data.of("programs"));
    }

    /// Unpacks the programs of all services into the given folder.
    ///
    /// @param folder the folder into which the services' own classes are unpacked
    public static ServicePrograms unpack(Installation installation, DataFolder data, Path folder)
            throws IOException, StartFailed {
        Path libraries = installation.cache(data).resolve("libraries");
        var programs = new EnumMap<Service, ServiceProgram>(Service.class);
        try (var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            var unpackTasks = new ArrayList<Future<ServiceProgram>>();
            for (var service : Service.values()) {
                Path classes = folder.resolve(service.id);
                unpackTasks.add(threads.submit(() -> ServiceProgram.unpack(service, installation, libraries, classes)));
            }
            for (var each : unpackTasks) {
                ServiceProgram program = await(each);
                programs.put(program.service(), program);
            }
        }
        return new ServicePrograms(programs, data);
    }

    public static <T> T await(Future<T> work) throws IOException, StartFailed {
        try {
            return work.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case StartFailed failure -> throw failure;
                case null, default -> throw new IllegalStateException(e.getCause());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailed("interrupted");
        }
    }

    /// The base URLs of a service's instances: on its usual ports, or on free ones if those are busy.
    public static List<URI> addresses(Service service, int instances, Ports ports, Narrator narrator)
            throws IOException {
        var found = new ArrayList<URI>();
        for (int instance = 0; instance < instances; instance++) {
            int preferred = service.port + 100 * instance;
            int port = ports.take(preferred);
            if (port != preferred && ports.honoursPreferences()) {
                narrator.note("port " + preferred + " is busy: " + service.id + " takes " + port);
            }
            found.add(local(port));
        }
        return List.copyOf(found);
    }

    /// The local URL on exactly the port that the operator chose. Fails if that port is not free.
    public static URI exactly(int port, String setting, Ports ports) throws IOException, StartFailed {
        if (ports.take(port) != port) {
            throw new StartFailed(
                    "port %d (%s) is in use or not permitted; stop the other program or choose another port"
                            .formatted(port, setting));
        }
        return local(port);
    }

    private static URI local(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }

    List<Path> classPath(Service service) {
        return Objects.requireNonNull(programs.get(service)).classPath();
    }

    /// One part for each instance of each service, the gateway's last.
    public List<ServicePart> parts(Variables variables) {
        var probe = new HealthProbe();
        var parts = new ArrayList<ServicePart>();
        programs.forEach((service, program) -> {
            List<URI> uris = variables.services().getOrDefault(service, List.of());
            for (int instance = 0; instance < uris.size(); instance++) {
                URI uri = uris.get(instance);
                String name = service.instance(instance);
                parts.add(new ServicePart(
                        name,
                        uri,
                        program,
                        variables.of(service, name, uri.getPort()),
                        data.of("services"),
                        data.log(name),
                        probe));
            }
        });
        parts.sort(Comparator.comparing(part -> part.program().service()));
        return parts;
    }
}
