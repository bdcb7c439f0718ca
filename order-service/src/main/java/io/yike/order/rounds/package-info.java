/// Group buying: rounds, their places and their closing.
@NullMarked
package io.yike.order.rounds;

import org.jspecify.annotations.NullMarked;
