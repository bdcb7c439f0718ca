package io.yike.tables.lists;

import io.yike.tables.Table;
import io.yike.tables.TableRow;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One pass over the rows of a list, without those that no import uses.
public final class ListRows implements Closeable {

    final Table table;
    private final List<Function<TableRow, @Nullable String>> reasons;

    /// Starts the pass.
    ///
    /// @param reasons each returns why a row is skipped, or null
    ListRows(Table table, List<Function<TableRow, @Nullable String>> reasons) {
        this.table = table;
        this.reasons = List.copyOf(reasons);
    }

    /// Returns the next row, or null after the last.
    public @Nullable TableRow next() throws IOException {
        TableRow row = table.next();
        while (row != null && skips(row)) {
            row = table.next();
        }
        return row;
    }

    private boolean skips(TableRow row) {
        for (Function<TableRow, @Nullable String> rule : reasons) {
            String reason = rule.apply(row);
            if (reason != null) {
                table.log().skipped(row, reason);
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        table.close();
    }
}
