/// Sensor networks, and how their messages become readings.
@NullMarked
package io.yike.recycling.sensors;

import org.jspecify.annotations.NullMarked;
