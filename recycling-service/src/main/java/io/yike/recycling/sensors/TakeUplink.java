package io.yike.recycling.sensors;

import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.domain.Device;
import io.yike.recycling.sensors.domain.SensorNetwork;
import io.yike.recycling.sensors.domain.SensorNetwork.LastMessage;
import io.yike.recycling.telemetry.Refusals;
import io.yike.recycling.telemetry.Refusals.RefusedMessage;
import io.yike.recycling.telemetry.TakeReadings;
import io.yike.recycling.telemetry.TakeReadings.Answer;
import io.yike.recycling.telemetry.domain.DeviceBatch;
import io.yike.recycling.telemetry.domain.Reading;
import io.yike.recycling.telemetry.domain.ReadingFault;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;

/// Turns an authenticated network's message into a reading of one of that network's sensors. The sender
/// cannot act on a rejection, so the outcome is stored for the operator. Messages of a removed network are
/// dropped.
@Component
public class TakeUplink {

    private static final int LONGEST_KEPT_BODY = 8000;

    private final SensorNetworks networks;
    private final UnknownSensors unknownSensors;
    private final Points points;
    private final TakeReadings takeReadings;
    private final Refusals refusals;
    private final RecyclingSettings settings;
    private final Clock clock;

    TakeUplink(
            SensorNetworks networks,
            UnknownSensors unknownSensors,
            Points points,
            TakeReadings takeReadings,
            Refusals refusals,
            RecyclingSettings settings,
            Clock clock) {
        this.networks = networks;
        this.unknownSensors = unknownSensors;
        this.points = points;
        this.takeReadings = takeReadings;
        this.refusals = refusals;
        this.settings = settings;
        this.clock = clock;
    }

    /// Processes one message.
    ///
    /// @param topicDevice the device that the MQTT topic names; empty over HTTP
    @Transactional
    public void take(UUID networkId, JsonNode message, String topicDevice) {
        keepOutcome(networkId, message.toString(), network -> {
            Uplink uplink = new Uplink(message, network.definition().mapping());
            return uplink.externalId(topicDevice)
                    .map(externalId -> process(networkId, externalId, uplink))
                    .orElseGet(() -> countRefusal(null, "device_id_missing"));
        });
    }

    /// Records a message that could not be processed.
    @Transactional
    public void refuse(UUID networkId, String body, String code) {
        keepOutcome(networkId, body, _ -> countRefusal(null, code));
    }

    private void keepOutcome(UUID networkId, String body, Function<SensorNetwork, String> outcome) {
        // PostgreSQL cannot store the character 0.
        String kept =
                body.substring(0, Math.min(body.length(), LONGEST_KEPT_BODY)).replace('\0', ' ');
        networks.findLocked(networkId)
                .map(outcome)
                .ifPresent(code -> networks.saveLastMessage(networkId, new LastMessage(clock.instant(), code, kept)));
    }

    private String process(UUID networkId, String externalId, Uplink uplink) {
        Instant now = clock.instant();
        Device device = points.findSensor(networkId, externalId).orElse(null);
        if (device == null) {
            unknownSensors.count(networkId, externalId, uplink.distanceMillimetres(), now);
            return countRefusal(null, "device_unknown");
        }
        Optional<Instant> time = uplink.time(now);
        if (time.isEmpty()) {
            return countRefusal(device.id(), "time_unreadable");
        }
        Reading reading = uplink.reading(
                time.get(),
                Objects.requireNonNull(device.sensor()),
                settings.alarms().tiltDegrees());
        // The time is the network server's, so it needs no clock correction.
        DeviceBatch batch = new DeviceBatch(device.id(), now, now, List.of(reading));
        return switch (takeReadings.take(List.of(batch)).getFirst()) {
            case Answer.Unknown _, Answer.Retired _ -> countRefusal(device.id(), "device_retired");
            case Answer.Taken taken -> outcome(device, reading, taken);
        };
    }

    private String outcome(Device device, Reading reading, Answer.Taken taken) {
        if (!taken.refused().isEmpty()) {
            ReadingFault fault = taken.refused().getFirst().fault();
            // Joins and status messages have no measurements, and are not errors.
            return fault == ReadingFault.NOTHING_MEASURED
                    ? WireValues.word(fault)
                    : countRefusal(device.id(), WireValues.word(fault));
        }
        if (taken.kept() == 0) {
            return "repeated";
        }
        return reading.fillPercent() == null ? "stored_without_fill" : "stored";
    }

    private String countRefusal(@Nullable UUID deviceId, String code) {
        refusals.count(Map.of(new RefusedMessage(deviceId, code), 1L), clock.instant());
        return code;
    }
}
