/// Finds PostgreSQL and Redis programs that run on this machine, and starts temporary servers for tests.
@NullMarked
package io.yike.engines;

import org.jspecify.annotations.NullMarked;
