/// PostgreSQL, Redis and the AMQP broker, each as its own process with its data in a folder.
@NullMarked
package io.yike.cli.engine;

import org.jspecify.annotations.NullMarked;
