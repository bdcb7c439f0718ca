package io.yike.local.city;

import java.time.Duration;

/// A load beside a rush, whose first requests have been answered.
public interface SideLoad {

    /// Sends more requests for that long.
    void repeatFor(Duration time);

    /// Returns a line for the console.
    String summary();
}
