package io.yike.order.rounds.domain;

/// Why a round takes no further order.
public enum JoinRefusal {
    ROUND_CLOSED,
    ROUND_FULL
}
