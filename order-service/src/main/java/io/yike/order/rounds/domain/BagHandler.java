package io.yike.order.rounds.domain;

/// Who hands a bag over by its name.
public enum BagHandler {
    STORE,
    ORGANISER
}
