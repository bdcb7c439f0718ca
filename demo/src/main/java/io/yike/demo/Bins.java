package io.yike.demo;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The keypads, doors and scales of the demo's recycling bins, which a visitor can operate.
public interface Bins {

    /// All bins, those nearest to the resident's home first.
    List<Display> list();

    /// Returns what the bin shows.
    ///
    /// @throws java.util.NoSuchElementException if there is no such bin
    Display get(UUID binId);

    /// Opens the door if the code is right.
    Display enter(UUID binId, String code);

    /// Closes the door and weighs what was put in. Does nothing if the door is closed.
    Display putIn(UUID binId, int grams);

    /// What a bin shows.
    ///
    /// @param refusal the problem code of the code that was just entered
    /// @param weighed the weigh-in that has just ended
    record Display(
            UUID binId,
            UUID pointId,
            String name,
            String secondName,
            String material,
            int fillPercent,
            boolean isOpen,
            @Nullable String refusal,
            @Nullable Weighed weighed) {}

    /// A weigh-in.
    ///
    /// @param isHeld whether an operator must review it before it earns credit
    record Weighed(UUID weighInId, long grams, long creditFen, boolean isHeld) {}
}
