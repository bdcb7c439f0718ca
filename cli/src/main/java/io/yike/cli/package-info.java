/// Runs all of Yike on one machine. This package holds the address types that the others share.
///
/// `engine` runs PostgreSQL, Redis and the AMQP broker, `process` supervises operating-system processes, `stack`
/// combines the parts, and `cli` is the command line.
@NullMarked
package io.yike.cli;

import org.jspecify.annotations.NullMarked;
