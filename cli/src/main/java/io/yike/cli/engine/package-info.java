/// PostgreSQL, Redis and the AMQP broker, each as its own process with its data in a folder.
@NullMarked
package io.yike.local.engine;

import org.jspecify.annotations.NullMarked;
