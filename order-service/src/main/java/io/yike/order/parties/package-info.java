/// Checks with other services that the parties in a request exist, and records when a store changes hands.
@NullMarked
package io.yike.order.parties;

import org.jspecify.annotations.NullMarked;
