package io.yike.tables;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

final class Tables {

    private Tables() {}

    /// Reads every sheet that has a known heading, or else the first.
    static Table open(Path path, Columns columns, ReadOptions options) throws IOException {
        TableFile file = TableFile.open(path, columns, options);
        Map<Integer, Map<String, Integer>> places = new HashMap<>();
        for (TableSample sheet : file.samples()) {
            places.put(
                    sheet.sheet(),
                    file.assign(sheet, columns.read(sheet.headings()).places()).places());
        }
        places.values().removeIf(Map::isEmpty);
        return file.read(places.isEmpty() ? Map.of(0, Map.of()) : places, _ -> false);
    }
}
