/// Checks with other services that the parties in a request exist.
@NullMarked
package io.yike.order.parties;

import org.jspecify.annotations.NullMarked;
