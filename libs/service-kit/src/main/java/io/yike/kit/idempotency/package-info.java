/// Idempotent requests: a repeated request takes effect once and gets the same response.
@NullMarked
package io.yike.kit.idempotency;

import org.jspecify.annotations.NullMarked;
