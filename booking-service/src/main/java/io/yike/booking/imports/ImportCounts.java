package io.yike.booking.imports;

import org.jspecify.annotations.Nullable;

/// The numbers of a list's entries, by what an import does with them.
///
/// @param unitsAdded null unless the list has tools
public record ImportCounts(
        int added, int changed, int unchanged, @Nullable Integer unitsAdded) {}
