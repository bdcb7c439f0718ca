/// Background loops that sleep while they have no work.
@NullMarked
package io.yike.kit.loop;

import org.jspecify.annotations.NullMarked;
