/// The terms and states of a round.
@NullMarked
package io.yike.order.rounds.domain;

import org.jspecify.annotations.NullMarked;
