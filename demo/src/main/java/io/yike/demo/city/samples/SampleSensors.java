package io.yike.demo.city.samples;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.recycling.model.BinSensorJson;
import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.contracts.recycling.model.NewDeviceJson;
import io.yike.contracts.recycling.model.NewPointJson;
import io.yike.contracts.recycling.model.NewSensorNetworkJson;
import io.yike.contracts.recycling.model.NewStreamJson;
import io.yike.contracts.recycling.model.RecyclingPointJson;
import io.yike.contracts.recycling.model.SensorNetworkSecretJson;
import io.yike.contracts.recycling.model.SensorPresetJson;
import io.yike.demo.city.Registry;
import io.yike.demo.city.SharedFacilities;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.api.PlainHttp;
import io.yike.demo.city.district.Address;
import io.yike.demo.city.district.Name;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import tools.jackson.databind.JsonNode;

/// A simulated ChirpStack server with two fill-level sensors. One is connected to a bin, and the other is
/// left for a visitor to connect. Neither bin gets full, so neither sensor calls a crew.
final class SampleSensors {

    private static final System.Logger LOG = System.getLogger(SampleSensors.class.getName());

    private static final String NETWORK = "Sample sensor network";
    private static final String CONNECTED = "24e124329d100001";
    private static final String UNKNOWN = "24e124329d100002";
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Town town;
    private final Registry registry;
    private final URI gateway;

    SampleSensors(Town town, Registry registry, URI gateway) {
        this.town = town;
        this.registry = registry;
        this.gateway = gateway;
    }

    /// Creates what is missing, and starts the sensors. If a visitor has removed the network, they send nothing.
    void start(Executor threads) {
        registry.once(NETWORK, this::connect);
        // Rotates the secret, because it is not stored between runs.
        String path = "/v1/sensor-networks/" + registry.getId(NETWORK);
        var rotated = town.operator()
                .post(path + "/rotate-secret", "sample-" + UUID.randomUUID(), Map.of(), SensorNetworkSecretJson.class);
        if (rotated instanceof Success<SensorNetworkSecretJson>(var issued, var _)) {
            threads.execute(() -> report(gateway.resolve(path + "/uplinks?event=up"), issued.getSecret()));
        }
    }

    private void connect() {
        UUID networkId = town.operator()
                .post(
                        "/v1/sensor-networks",
                        "sample-sensor-network",
                        new NewSensorNetworkJson(new Name("青芦物联网", "Qinglu IoT").local(), SensorPresetJson.CHIRPSTACK),
                        SensorNetworkSecretJson.class)
                .get()
                .getNetworkId();
        Address address = outermostPoint();
        var place = new GeoPointJson(address.point().latitude(), address.point().longitude());
        var bins = List.of(new NewStreamJson(MaterialJson.GLASS, 1100), new NewStreamJson(MaterialJson.PAPER, 1100));
        UUID pointId = town.operator()
                .post(
                        "/v1/recycling-points",
                        "sample-sensor-point",
                        new NewPointJson(address.text() + "街边回收箱", place, bins)
                                .secondName("Street bins, " + address.english()),
                        RecyclingPointJson.class)
                .get()
                .getPointId();
        var sensor =
                new BinSensorJson(networkId, CONNECTED).emptyMillimetres(1200).fullMillimetres(200);
        town.operator()
                .post(
                        "/v1/recycling-points/" + pointId + "/devices",
                        "sample-sensor-device",
                        new NewDeviceJson(MaterialJson.GLASS).sensor(sensor),
                        JsonNode.class)
                .get();
        registry.put(NETWORK, networkId);
    }

    /// The address of the recycling point farthest from the centre. The sample bins stand beside it, so that the
    /// district's coverage does not change.
    private Address outermostPoint() {
        var centre = town.district().streets().centre();
        return SharedFacilities.points(town.district()).stream()
                .map(SharedFacilities.Point::address)
                .max(Comparator.comparingDouble(address -> address.point().metresTo(centre)))
                .orElseThrow();
    }

    private void report(URI uplinks, String secret) {

        int frame = 0;
        do {
            frame++;
            for (String devEui : List.of(UNKNOWN, CONNECTED)) {
                var request = HttpRequest.newBuilder(uplinks)
                        .timeout(Duration.ofSeconds(30))
                        .header("Content-Type", "application/json")
                        .header("X-Sensor-Secret", secret)
                        .POST(BodyPublishers.ofString(uplink(devEui, frame)));
                try {
                    PlainHttp.send(request, BodyHandlers.discarding());
                } catch (IOException lost) {
                    LOG.log(Level.DEBUG, "an uplink was lost", lost);
                }
            }
        } while (town.waits().wait(INTERVAL));
    }

    private String uplink(String devEui, int frame) {
        int distance = devEui.equals(CONNECTED) ? Math.max(750, 900 - frame) : 1180;
        return """
                {"time": "%s", "deviceInfo": {"deviceProfileName": "EM400-TLD", "devEui": "%s"}, "fCnt": %s,
                 "fPort": 85, "object": {"battery": 96, "temperature": 18.5, "distance": %s, "position": "normal"}}
                """.formatted(town.clock().instant(), devEui, frame, distance);
    }
}
