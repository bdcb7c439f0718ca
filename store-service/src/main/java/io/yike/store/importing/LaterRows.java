package io.yike.store.importing;

import io.yike.store.importing.ImportLines.Line;
import io.yike.store.importing.ListedItems.Availability;
import io.yike.store.inventory.ItemSetting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the items that a table lists again after the current batch, because an item's last row counts. That takes a
/// further pass over the file, so ask only about items that the batch would change.
final class LaterRows {

    private static final int MAX_REPEATED_ITEMS = 50_000;

    private record LastRow(long position, ItemSetting setting) {}

    private final ImportLines lines;
    private @Nullable Map<String, LastRow> repeated;
    private long batchEnd;
    private boolean isLastBatch;

    LaterRows(ImportLines lines) {
        this.lines = lines;
    }

    void beginBatch(int size, boolean isLast) {
        batchEnd += size;
        isLastBatch = isLast;
    }

    /// Returns the item's last row, if that is in a later batch.
    Optional<ItemSetting> find(String sku) {
        if (isLastBatch) {
            return Optional.empty();
        }
        if (repeated == null) {
            repeated = readRepeated();
        }
        return Optional.ofNullable(repeated.get(sku))
                .filter(last -> last.position() > batchEnd)
                .map(LastRow::setting);
    }

    private Map<String, LastRow> readRepeated() {
        ListedItems seen = new ListedItems();
        Map<String, LastRow> found = new HashMap<>();
        long[] position = {0};
        try {
            lines.readAgain(line -> {
                position[0]++;
                if (line instanceof Line.Valid valid
                        && !seen.put(valid.setting().sku(), Availability.ON_SALE)
                        && found.size() < MAX_REPEATED_ITEMS) {
                    found.put(valid.setting().sku(), new LastRow(position[0], valid.setting()));
                }
            });
        } catch (IOException disk) {
            throw new UncheckedIOException(disk);
        }
        return found;
    }
}
