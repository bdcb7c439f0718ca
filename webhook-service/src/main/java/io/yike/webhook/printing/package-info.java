/// Prints the tickets of orders on the stores' cloud printers.
@NullMarked
package io.yike.webhook.printing;

import org.jspecify.annotations.NullMarked;
