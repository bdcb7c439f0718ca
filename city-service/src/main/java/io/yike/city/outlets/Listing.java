package io.yike.city.outlets;

import io.yike.city.outlets.Sources.Source;
import io.yike.kit.time.OpeningHours;
import io.yike.travel.Coordinate;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A store, facility or recycling point as its service published it. It is stored as JSON.
///
/// @param providers the values that the rulebook's `providedBy` is matched against
/// @param awayUntil the last day of a temporary closure
public record Listing(
        Source source,
        UUID id,
        String name,
        @Nullable String secondName,
        @Nullable String address,
        @Nullable String secondAddress,
        Coordinate point,
        List<String> providers,
        OpeningHours hours,
        boolean chain,
        boolean isThere,
        @Nullable LocalDate awayUntil) {}
