/// Sensor networks over HTTP and MQTT.
@NullMarked
package io.yike.recycling.sensors.adapter;

import org.jspecify.annotations.NullMarked;
