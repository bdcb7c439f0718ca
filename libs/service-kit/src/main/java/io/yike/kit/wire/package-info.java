/// Conversions between the representations used by contracts, rows and domain code.
@NullMarked
package io.yike.kit.wire;

import org.jspecify.annotations.NullMarked;
