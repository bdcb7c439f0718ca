/// The HTTP API for pickups. It is separate from `pickups` because the crews' API shares its mapping of reports and
/// refusals.
@NullMarked
package io.yike.recycling.pickupsapi;

import org.jspecify.annotations.NullMarked;
