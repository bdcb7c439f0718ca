/// Tests that need both the services' jars and package-private methods of the classes that unpack them.
@NullMarked
package io.yike.local.stack;

import org.jspecify.annotations.NullMarked;
