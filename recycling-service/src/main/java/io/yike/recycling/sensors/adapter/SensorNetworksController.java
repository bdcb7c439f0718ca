package io.yike.recycling.sensors.adapter;

import io.yike.contracts.recycling.api.SensorNetworksApi;
import io.yike.contracts.recycling.model.NewSensorNetworkJson;
import io.yike.contracts.recycling.model.SensorMappingJson;
import io.yike.contracts.recycling.model.SensorMessageJson;
import io.yike.contracts.recycling.model.SensorNetworkJson;
import io.yike.contracts.recycling.model.SensorNetworkListJson;
import io.yike.contracts.recycling.model.SensorNetworkSecretJson;
import io.yike.contracts.recycling.model.SensorPresetJson;
import io.yike.contracts.recycling.model.UnknownSensorJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.http.TakenAsSent;
import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.points.Points;
import io.yike.recycling.sensors.NetworkSecrets;
import io.yike.recycling.sensors.RemoveSensorNetwork;
import io.yike.recycling.sensors.SensorNetworks;
import io.yike.recycling.sensors.UnknownSensors;
import io.yike.recycling.sensors.domain.SensorMapping;
import io.yike.recycling.sensors.domain.SensorNetwork;
import io.yike.recycling.sensors.domain.SensorNetwork.Definition;
import io.yike.recycling.sensors.domain.SensorNetwork.LastMessage;
import io.yike.recycling.sensors.domain.SensorPreset;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class SensorNetworksController implements SensorNetworksApi {

    private static final int DEFAULT_STALE_AFTER_MINUTES = 180;

    private final SensorNetworks networks;
    private final UnknownSensors unknownSensors;
    private final NetworkSecrets secrets;
    private final RemoveSensorNetwork removeNetwork;
    private final Points points;
    private final MqttSettings mqtt;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Ids ids;
    private final Clock clock;

    SensorNetworksController(
            SensorNetworks networks,
            UnknownSensors unknownSensors,
            NetworkSecrets secrets,
            RemoveSensorNetwork removeNetwork,
            Points points,
            MqttSettings mqtt,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Ids ids,
            Clock clock) {
        this.networks = networks;
        this.unknownSensors = unknownSensors;
        this.secrets = secrets;
        this.removeNetwork = removeNetwork;
        this.points = points;
        this.mqtt = mqtt;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.ids = ids;
        this.clock = clock;
    }

    /// The response that is stored for idempotent retries. It holds the secret's id, so that the secret itself is
    /// never stored.
    private record IssuedSecret(UUID networkId, UUID secretId) {}

    @Override
    public ResponseEntity<SensorNetworkSecretJson> createSensorNetwork(
            String idempotencyKey, NewSensorNetworkJson request) {
        currentCaller.get().require(Role.OPERATOR);
        return withSecret(idempotency.once("createSensorNetwork", idempotencyKey, request, IssuedSecret.class, () -> {
            var issued = new IssuedSecret(ids.next(), ids.next());
            networks.add(issued.networkId(), definition(request), issued.secretId(), clock.instant());
            return ResponseEntity.created(URI.create("/v1/sensor-networks/" + issued.networkId()))
                    .body(issued);
        }));
    }

    @Override
    public ResponseEntity<SensorNetworkSecretJson> rotateSensorNetworkSecret(String idempotencyKey, UUID networkId) {
        currentCaller.get().require(Role.OPERATOR);
        return withSecret(idempotency.once(
                "rotateSensorNetworkSecret", idempotencyKey, networkId, IssuedSecret.class, () -> {
                    var issued = new IssuedSecret(networkId, ids.next());
                    if (!networks.replaceSecret(networkId, issued.secretId())) {
                        throw Access.notFound();
                    }
                    return ResponseEntity.ok(issued);
                }));
    }

    private ResponseEntity<SensorNetworkSecretJson> withSecret(ResponseEntity<IssuedSecret> response) {
        IssuedSecret issued = Objects.requireNonNull(response.getBody());
        return ResponseEntity.status(response.getStatusCode())
                .headers(response.getHeaders())
                .cacheControl(CacheControl.noStore())
                .body(new SensorNetworkSecretJson(issued.networkId(), secrets.of(issued.secretId())));
    }

    @Override
    public ResponseEntity<SensorNetworkListJson> listSensorNetworks() {
        currentCaller.get().require(Role.OPERATOR);
        Map<UUID, Integer> sensors = points.countSensors();
        return ResponseEntity.ok(new SensorNetworkListJson(networks.list().stream()
                .map(network -> summary(network, sensors).unknownDevices(null))
                .toList()));
    }

    @Override
    public ResponseEntity<SensorNetworkJson> getSensorNetwork(UUID networkId) {
        currentCaller.get().require(Role.OPERATOR);
        return details(networks.find(networkId).orElseThrow(Access::notFound));
    }

    @Override
    @TakenAsSent("mapping/*")
    public ResponseEntity<SensorNetworkJson> editSensorNetwork(
            String ifMatch, UUID networkId, NewSensorNetworkJson request) {
        currentCaller.get().require(Role.OPERATOR);
        SensorNetwork before = networks.find(networkId).orElseThrow(Access::notFound);
        // Another preset brings its own mapping.
        if (OmittedFields.omits("mapping")
                && !request.getPreset()
                        .getValue()
                        .equals(WireValues.wireValue(before.definition().preset()))) {
            request.setMapping(null);
        }
        return details(networks.edit(networkId, Wire.requireVersion(ifMatch, before.version()), definition(request))
                .orElseThrow(Wire::stale));
    }

    @Override
    public ResponseEntity<Void> removeSensorNetwork(UUID networkId) {
        currentCaller.get().require(Role.OPERATOR);
        if (!removeNetwork.remove(networkId)) {
            throw Access.notFound();
        }
        return ResponseEntity.noContent().build();
    }

    private static Definition definition(NewSensorNetworkJson request) {
        SensorPreset preset =
                WireValues.constant(SensorPreset.class, request.getPreset().getValue());
        SensorMappingJson mappingJson = request.getMapping();
        return new Definition(
                Stripped.text(request.getName(), "name"),
                preset,
                mappingJson == null
                        ? preset.mapping()
                        : new SensorMapping(
                                mappingJson.getDeviceId(),
                                mappingJson.getTime(),
                                mappingJson.getDistanceMillimetres(),
                                mappingJson.getFillPercent(),
                                mappingJson.getTemperatureCelsius(),
                                mappingJson.getTilt(),
                                mappingJson.getBatteryPercent()),
                Objects.requireNonNullElse(request.getStaleAfterMinutes(), DEFAULT_STALE_AFTER_MINUTES));
    }

    private ResponseEntity<SensorNetworkJson> details(SensorNetwork network) {
        List<UnknownSensorJson> unknown = unknownSensors.list(network.id()).stream()
                .map(sensor -> new UnknownSensorJson(
                                sensor.externalId(), sensor.messageCount(), WireValues.time(sensor.lastMessageAt()))
                        .distanceMillimetres(sensor.distanceMillimetres()))
                .toList();
        return ResponseEntity.ok()
                .eTag(EntityTag.of(network.version()))
                .body(summary(network, points.countSensors()).unknownDevices(unknown));
    }

    private SensorNetworkJson summary(SensorNetwork network, Map<UUID, Integer> sensorsByNetwork) {
        Definition definition = network.definition();
        SensorMapping mapping = definition.mapping();
        LastMessage last = network.lastMessage();
        return new SensorNetworkJson(
                        network.id(),
                        definition.name(),
                        SensorPresetJson.fromValue(WireValues.wireValue(definition.preset())),
                        new SensorMappingJson()
                                .deviceId(mapping.deviceId())
                                .time(mapping.time())
                                .distanceMillimetres(mapping.distanceMillimetres())
                                .fillPercent(mapping.fillPercent())
                                .temperatureCelsius(mapping.temperatureCelsius())
                                .tilt(mapping.tilt())
                                .batteryPercent(mapping.batteryPercent()),
                        definition.staleAfterMinutes(),
                        sensorsByNetwork.getOrDefault(network.id(), 0),
                        WireValues.time(network.createdAt()))
                .mqttUrl(mqtt.url().isEmpty() ? null : mqtt.url())
                .lastMessage(
                        last == null
                                ? null
                                : new SensorMessageJson(
                                        WireValues.time(last.receivedAt()), last.outcome(), last.body()));
    }
}
