package io.yike.drills.drill;

import io.yike.demo.city.api.PlainHttp;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/// Asks the gateways whether every service has a ready instance.
final class GatewayHealth {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private GatewayHealth() {}

    static boolean isUp(List<URI> gateways) {
        return gateways.stream().anyMatch(GatewayHealth::isUpAt);
    }

    private static boolean isUpAt(URI gateway) {
        try {
            return PlainHttp.get(gateway.resolve("/health"), TIMEOUT).statusCode() == 200;
        } catch (IOException _) {
            return false;
        }
    }
}
