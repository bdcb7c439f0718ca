package io.yike.recycling.sensors.adapter;

import io.yike.recycling.sensors.NetworkSecrets;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Serves RabbitMQ's HTTP authentication backend, so that each sensor network is a broker account: its ID
/// is the user name, and its secret the password. It may only publish to its own topics. The gateway does
/// not route this path.
///
/// Accounts that were stored in RabbitMQ would have to follow every change of a network, and would be missing from
/// backups.
@RestController
@ConditionalOnExpression(MqttSettings.IS_ON)
class BrokerAuthController {

    private final NetworkSecrets secrets;

    BrokerAuthController(NetworkSecrets secrets) {
        this.secrets = secrets;
    }

    /// Responds `allow` or `deny` to one of RabbitMQ's checks. RabbitMQ expects status 200 for both.
    @PostMapping(path = "/broker-auth/{check}", produces = MediaType.TEXT_PLAIN_VALUE)
    String decide(@PathVariable("check") String check, @RequestParam Map<String, String> form) {
        Optional<UUID> network = SensorTopic.parseNetworkId(form.getOrDefault("username", ""));
        return network.isPresent() && isAllowed(network.get(), check, form) ? "allow" : "deny";
    }

    private boolean isAllowed(UUID networkId, String check, Map<String, String> form) {
        boolean isPublish = "write".equals(form.get("permission")) && SensorTopic.EXCHANGE.equals(form.get("name"));
        return switch (check) {
            case "user" -> secrets.isValid(networkId, form.getOrDefault("password", ""));
            case "vhost" -> "/".equals(form.get("vhost"));
            case "resource" -> isPublish && "exchange".equals(form.get("resource"));
            case "topic" ->
                isPublish
                        && SensorTopic.parse(form.getOrDefault("routing_key", ""))
                                .filter(topic -> topic.networkId().equals(networkId))
                                .isPresent();
            default -> false;
        };
    }
}
