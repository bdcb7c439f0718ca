package io.yike.drills.drill;

import io.yike.cli.stack.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Swaps the addresses of two running containers, and measures when every caller has followed. No peer gets a reset,
/// and each container responds at once at the other's address.
record AddressSwap(DrillRun run, ComposeCity city) {

    private static final Duration FOLLOWS_WITHIN = Duration.ofSeconds(10);

    /// The callers of the engines that `/health` does not cover.
    private static final Map<String, List<String>> CALLERS = Map.of(
            "redis", List.of("gateway", "dispatch-service"),
            "rabbitmq", Service.withUris().stream().map(service -> service.id).toList());

    void swap(String one, String other) throws Exception {
        var expected = new HashMap<String, String>();
        for (String part : ComposeFaults.PARTS) {
            expected.put(part, city.kernelAddress(part.equals(one) ? other : part.equals(other) ? one : part));
        }
        boolean isLower = Arrays.compareUnsigned(
                        InetAddress.ofLiteral(city.address(one)).getAddress(),
                        InetAddress.ofLiteral(city.address(other)).getAddress())
                < 0;
        ContainerDrill.beforeFault(run, "swapping the addresses of " + one + " and " + other);
        city.disconnect(one);
        city.disconnect(other);
        city.connect(isLower ? other : one);
        city.connect(isLower ? one : other);
        var swapped = run.now();
        if (!city.kernelAddress(one).equals(expected.get(one))
                || !city.kernelAddress(other).equals(expected.get(other))) {
            throw new IOException("Docker did not swap the addresses of " + one + " and " + other);
        }
        var health = city.gateway().resolve("/health");
        run.await(
                "/health is up",
                ContainerDrill.STARTS_WITHIN,
                () -> ContainerDrill.get(health).isPresent());
        run.note("/health is up after " + Duration.between(swapped, run.now()).toMillis() + " ms");
        run.await(
                "the callers have connected again",
                Duration.ofMinutes(3),
                () -> hasCallers(one, expected) && hasCallers(other, expected));
        var took = Duration.between(swapped, run.now());
        run.speedGoal(
                "Every caller follows %s and %s within %s s".formatted(one, other, FOLLOWS_WITHIN.toSeconds()),
                FOLLOWS_WITHIN,
                took,
                took.toMillis() + " ms");
    }

    /// Whether each caller has an established connection to the part's new address.
    private boolean hasCallers(String part, Map<String, String> addresses) throws IOException, InterruptedException {
        var callers = CALLERS.get(part);
        if (callers == null) {
            return true;
        }
        String sockets = city.docker("exec", city.container(part), "sh", "-c", "cat /proc/net/tcp*");
        return callers.stream()
                .map(caller ->
                        Pattern.compile(addresses.get(part) + ":\\w+ \\w*" + addresses.get(caller) + ":\\w+ 01 "))
                .allMatch(connection -> connection.matcher(sockets).find());
    }
}
