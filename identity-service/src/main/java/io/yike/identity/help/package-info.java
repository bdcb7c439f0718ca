/// The city's help phone and its audit log.
@NullMarked
package io.yike.identity.help;

import org.jspecify.annotations.NullMarked;
