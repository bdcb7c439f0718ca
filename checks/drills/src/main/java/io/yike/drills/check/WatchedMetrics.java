package io.yike.drills.check;

import io.yike.demo.city.api.PlainHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Checks that the services expose every metric that the dashboards and alerts use. An alert on a renamed metric would
/// never fire, without any error.
public final class WatchedMetrics {

    /// The metrics that Prometheus generates itself.
    private static final Set<String> PROMETHEUS_METRICS = Set.of("up");

    private static final Pattern METRIC =
            Pattern.compile("\\b((?:yike|resilience4j|hikaricp|http_server|jvm|system|process)_[a-z0-9_]+|up(?=\\{))");
    private static final Pattern EXPOSED = Pattern.compile("(?m)^([a-z0-9_]+)(?:\\{| )");
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private WatchedMetrics() {}

    /// The metrics named in the files, without Prometheus's own.
    public static Set<String> metricsNamedIn(List<Path> files) throws IOException {
        var metricNames = new TreeSet<String>();
        for (var file : files) {
            METRIC.matcher(Files.readString(file))
                    .results()
                    .forEach(found -> metricNames.add(Objects.requireNonNull(found.group(1))));
        }
        metricNames.removeAll(PROMETHEUS_METRICS);
        return metricNames;
    }

    /// The named metrics that no service exposes.
    ///
    /// @param services the services' base URLs
    public static Set<String> missing(Set<String> metricNames, Collection<URI> services) throws IOException {
        var missing = new TreeSet<>(metricNames);
        for (var service : services) {
            missing.removeAll(exposed(service.resolve("/actuator/prometheus")));
        }
        return missing;
    }

    private static Set<String> exposed(URI address) throws IOException {
        return EXPOSED.matcher(PlainHttp.read(HttpRequest.newBuilder(address).timeout(RESPONSE_TIMEOUT)))
                .results()
                .map(found -> Objects.requireNonNull(found.group(1)))
                .collect(Collectors.toSet());
    }
}
