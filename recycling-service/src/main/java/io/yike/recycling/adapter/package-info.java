/// The HTTP API for recycling points and their devices. It combines points with fill levels, prices and sensors, and
/// is separate from `points` because those capabilities depend on that package.
@NullMarked
package io.yike.recycling.adapter;

import org.jspecify.annotations.NullMarked;
