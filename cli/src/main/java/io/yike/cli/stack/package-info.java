/// Combines engines and services into a stack: addresses, secrets, programs and the start order.
@NullMarked
package io.yike.cli.stack;

import org.jspecify.annotations.NullMarked;
