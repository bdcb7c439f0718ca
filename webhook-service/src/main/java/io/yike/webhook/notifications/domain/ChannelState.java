package io.yike.webhook.notifications.domain;

/// Whether a channel can deliver an alert, from the best state to the worst.
public enum ChannelState {
    READY,
    /// The last alert or test failed.
    FAILING,
    TURNED_OFF,
    /// There is no address or device.
    NOT_SET_UP;

    public ChannelState orBetter(ChannelState other) {
        return compareTo(other) <= 0 ? this : other;
    }
}
