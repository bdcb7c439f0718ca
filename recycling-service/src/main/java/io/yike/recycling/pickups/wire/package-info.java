/// The mapping of pickups, reports and refusals, which the crews' API shares.
@NullMarked
package io.yike.recycling.pickups.wire;

import org.jspecify.annotations.NullMarked;
