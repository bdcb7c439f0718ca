package io.yike.cli.stack;

import io.yike.cli.process.Health;
import io.yike.cli.process.HealthProbe;
import io.yike.cli.process.Launch;
import io.yike.cli.process.Part;
import io.yike.cli.process.StopPolicy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// One instance of a service.
public record ServicePart(
        String name,
        URI uri,
        ServiceProgram program,
        Map<String, String> environment,
        Path directory,
        Path log,
        HealthProbe probe)
        implements Part {

    public ServicePart with(ServiceProgram otherProgram, Map<String, String> otherEnvironment) {
        return new ServicePart(name, uri, otherProgram, otherEnvironment, directory, log, probe);
    }

    @Override
    public String address() {
        return uri.toString();
    }

    @Override
    public String healthAddress() {
        return healthAddress(uri);
    }

    static String healthAddress(URI service) {
        return service + "/actuator/health/readiness";
    }

    @Override
    public OptionalInt listensOn() {
        return OptionalInt.of(uri.getPort());
    }

    @Override
    public Launch prepare() {
        return new Launch(program.command(), environment, directory, log);
    }

    @Override
    public Health health() {
        return probe.check(healthAddress());
    }

    /// The timeout is long because a start includes the migrations, and during an upgrade it shares the CPUs with
    /// a city under load.
    @Override
    public Duration startTimeout() {
        return Duration.ofMinutes(5);
    }

    /// The timeout is longer than a service takes to finish its open requests.
    @Override
    public StopPolicy stopPolicy() {
        return new StopPolicy("TERM", Duration.ofSeconds(30));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ServicePart part && part.name.equals(name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    /// Leaves out the environment, which holds secrets.
    @Override
    public String toString() {
        return "ServicePart[" + name + ", " + uri + "]";
    }
}
