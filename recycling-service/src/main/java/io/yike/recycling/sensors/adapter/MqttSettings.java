package io.yike.recycling.sensors.adapter;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// Settings for sensor networks that publish over MQTT.
///
/// @param url Address at which sensor networks reach the broker's MQTT port. Empty: MQTT is off.
/// @param queue Name of the queue for their messages.
@Validated
@ConfigurationProperties("yike.recycling.mqtt")
record MqttSettings(
        @NotNull @Pattern(regexp = "|mqtts?://\\S+", message = "must be a URL such as mqtts://host:8883") String url,

        @NotBlank String queue) {

    /// The condition of the beans that exist only while MQTT is on.
    static final String IS_ON = "!'${yike.recycling.mqtt.url}'.isEmpty()";
}
