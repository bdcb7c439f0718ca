package io.yike.drills.drill;

import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.PlainHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.function.Predicate;

/// Reads the Prometheus metrics of single instances, which shows what each release did.
final class InstanceMetrics {

    private final ApiClient operator;

    InstanceMetrics(ApiClient operator) {
        this.operator = operator;
    }

    /// The number of successful requests that the instance has served, without health checks and scrapes.
    long requests(URI instance) throws IOException, InterruptedException {
        return sum(
                instance,
                "http_server_requests_seconds_count",
                line -> line.contains("status=\"2") && !line.contains("/actuator"));
    }

    /// Adds up the samples of a metric whose lines match.
    long sum(URI instance, String metric, Predicate<String> which) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(instance.resolve("/actuator/prometheus"))
                .header("Authorization", "Bearer " + operator.bearer())
                .timeout(Duration.ofMinutes(1));
        return Math.round(PlainHttp.read(request)
                .lines()
                .filter(line -> line.startsWith(metric + "{") || line.startsWith(metric + " "))
                .filter(which)
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum());
    }
}
