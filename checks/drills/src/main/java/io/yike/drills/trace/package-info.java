/// Collects the services' traces, and checks the trace of an order.
@NullMarked
package io.yike.drills.trace;

import org.jspecify.annotations.NullMarked;
