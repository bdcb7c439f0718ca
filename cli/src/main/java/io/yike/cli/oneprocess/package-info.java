/// Runs all services in one JVM. These classes run in that JVM, with the services' libraries.
@NullMarked
package io.yike.cli.oneprocess;

import org.jspecify.annotations.NullMarked;
