/// Collects the services' traces, and checks the trace of an order.
@NullMarked
package io.yike.platform.trace;

import org.jspecify.annotations.NullMarked;
