/// Checks and problem responses that several controllers share.
@NullMarked
package io.yike.identity.wire;

import org.jspecify.annotations.NullMarked;
