package io.yike.recycling.sensors.adapter;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/// The MQTT topic `sensors/NETWORK/DEVICE`, which RabbitMQ turns into a routing key with dots.
///
/// @param device empty if the topic ends with the network
record SensorTopic(UUID networkId, String device) {

    static final String EXCHANGE = "amq.topic";
    static final String BINDING_KEY = "sensors.#";

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    static Optional<SensorTopic> parse(String routingKey) {
        String[] levels = routingKey.split("\\.", -1);
        if (levels.length < 2 || !levels[0].equals("sensors")) {
            return Optional.empty();
        }
        return parseNetworkId(levels[1]).map(id -> new SensorTopic(id, levels.length > 2 ? levels[2] : ""));
    }

    static Optional<UUID> parseNetworkId(String text) {
        return Optional.of(text).filter(ID.asMatchPredicate()).map(UUID::fromString);
    }
}
