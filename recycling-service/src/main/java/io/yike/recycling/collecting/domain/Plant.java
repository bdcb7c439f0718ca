package io.yike.recycling.collecting.domain;

import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A plant at which crews unload.
///
/// @param version incremented by each edit
/// @param retiredAt null while it is active
public record Plant(
        UUID id,
        BilingualName names,
        Coordinate place,
        Instant registeredAt,
        int version,
        @Nullable Instant retiredAt) implements Named {}
