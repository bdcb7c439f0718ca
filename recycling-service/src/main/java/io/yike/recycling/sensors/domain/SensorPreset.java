package io.yike.recycling.sensors.domain;

/// A kind of network server. The names of the decoded values are those of Milesight's EM400 decoders.
public enum SensorPreset {
    CHIRPSTACK("/deviceInfo/devEui", "/time", "/object"),
    THINGS_STACK("/end_device_ids/dev_eui", "/received_at", "/uplink_message/decoded_payload"),
    CUSTOM("/id", "/time", "");

    private final String deviceId;
    private final String time;
    private final String decoded;

    SensorPreset(String deviceId, String time, String decoded) {
        this.deviceId = deviceId;
        this.time = time;
        this.decoded = decoded;
    }

    public SensorMapping mapping() {
        return new SensorMapping(
                deviceId,
                time,
                decoded + "/distance",
                null,
                decoded + "/temperature",
                decoded + "/position",
                decoded + "/battery");
    }
}
