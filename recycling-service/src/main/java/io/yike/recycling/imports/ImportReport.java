package io.yike.recycling.imports;

import io.yike.recycling.points.domain.CityMaterial;
import io.yike.tables.TableReading;
import io.yike.tables.lists.ImportQuestion;
import io.yike.travel.Coordinate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an import changed, or would change.
///
/// @param bins null unless the list has points
public record ImportReport(
        int added,
        int changed,
        int unchanged,
        List<ImportQuestion> questions,
        TableReading reading,
        @Nullable Bins bins) {

    /// The bins of a list of points.
    ///
    /// @param sensors the number of sensors that are connected or changed
    public record Bins(int added, int sensors, List<MaterialLoad> materials, List<Coordinate> places) {}

    /// The listed bins of one material.
    public record MaterialLoad(CityMaterial material, boolean isNew, int bins, int binsPerDay) {}
}
