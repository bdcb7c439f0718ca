/// Events between services: the outbox publishes them and the inbox consumes them, each in the transaction
/// of the change.
@NullMarked
package io.yike.kit.event;

import org.jspecify.annotations.NullMarked;
