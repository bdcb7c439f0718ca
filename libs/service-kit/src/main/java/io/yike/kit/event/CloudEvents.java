package io.yike.kit.event;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/// Serializes and deserializes events. Producers may add fields and enum values, so unknown fields are
/// ignored and unknown enum values are read as null.
final class CloudEvents {

    private final JsonMapper json;

    CloudEvents(JsonMapper json) {
        this.json = json.rebuild()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .build();
    }

    String write(Object data) {
        return json.writeValueAsString(data);
    }

    byte[] write(CloudEvent event) {
        return json.writeValueAsBytes(event);
    }

    JsonNode tree(String data) {
        return json.readTree(data);
    }

    /// Reads the envelope.
    ///
    /// @throws UnreadableEvent if the body is not a CloudEvent with the required attributes
    CloudEvent read(String body) {
        try {
            CloudEvent event = json.readValue(body, CloudEvent.class);
            require("id", event.id());
            require("source", event.source());
            require("type", event.type());
            require("subject", event.subject());
            require("time", event.time());
            require("data", event.data());
            if (!Objects.equals(event.specversion(), CloudEvent.SPEC_VERSION)) {
                throw new UnreadableEvent("The specversion is not " + CloudEvent.SPEC_VERSION, null);
            }
            return event;
        } catch (JacksonException malformed) {
            throw new UnreadableEvent("The message is not a CloudEvent: " + malformed.getOriginalMessage(), malformed);
        }
    }

    /// Decodes the body to text that PostgreSQL can store.
    static String text(byte[] body) {
        return new String(body, StandardCharsets.UTF_8).replace('\0', '\uFFFD');
    }

    <T> Event<T> read(CloudEvent event, Class<T> dataType) {
        try {
            T data = json.treeToValue(event.data(), dataType);
            require("data", data);
            return new Event<>(
                    event.id(),
                    event.type(),
                    event.source(),
                    event.subject(),
                    event.sequence(),
                    event.time(),
                    data,
                    event.actor());
        } catch (JacksonException malformed) {
            throw new UnreadableEvent(
                    "The data of " + event.type() + " is not as expected: " + malformed.getOriginalMessage(),
                    malformed);
        }
    }

    private static void require(String attribute, @Nullable Object value) {
        if (value == null) {
            throw new UnreadableEvent("The attribute " + attribute + " is missing", null);
        }
    }
}
