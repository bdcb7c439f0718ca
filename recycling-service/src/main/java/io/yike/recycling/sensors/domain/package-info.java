/// Sensor networks and their mappings.
@NullMarked
package io.yike.recycling.sensors.domain;

import org.jspecify.annotations.NullMarked;
