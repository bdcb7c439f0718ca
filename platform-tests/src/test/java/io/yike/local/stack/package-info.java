/// Tests that need both the services' jars and the package-private classes that unpack them.
@NullMarked
package io.yike.local.stack;

import org.jspecify.annotations.NullMarked;
