/// Tests that need both the services' jars and package-private methods of the classes that unpack them.
@NullMarked
package io.yike.cli.stack;

import org.jspecify.annotations.NullMarked;
