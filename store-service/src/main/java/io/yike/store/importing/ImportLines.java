package io.yike.store.importing;

import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.inventory.ItemSetting;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The lines of an import file, read one at a time.
public interface ImportLines extends Closeable {

    /// Returns how the file is interpreted: its columns, price unit and format.
    ImportReport report();

    /// What the SKUs of a file's lines are.
    enum Numbering {
        /// A program states them as in the API, and they may pass to other goods.
        PROGRAM,

        /// They are the store's item numbers, which may also clash with shelf codes.
        STORE,

        /// Like [#STORE], but they count up, so they may shift when a row is added.
        ROWS
    }

    default Numbering numbering() {
        return Numbering.PROGRAM;
    }

    /// Returns the next line that is not empty, or null at the end of the file.
    @Nullable Line next() throws IOException;

    /// Passes all lines of a table to the consumer, without a trace in the report. A program's lines simply apply in
    /// their order, so it passes none of those.
    default void readAgain(Consumer<Line> consumer) throws IOException {}

    /// One line of the import.
    sealed interface Line {

        /// A valid line.
        ///
        /// @param cells the original cells, for the error export if the line is rejected later
        /// @param hasUnknownStatus whether the line has a status word that may or may not mean "on sale"
        record Valid(long number, List<String> cells, ItemSetting setting, boolean hasUnknownStatus) implements Line {

            public Valid(long number, List<String> cells, ItemSetting setting) {
                this(number, cells, setting, false);
            }

            Valid with(ItemSetting changed) {
                return new Valid(number, cells, changed, hasUnknownStatus);
            }
        }

        /// A line that is rejected.
        ///
        /// @param sku the code by which it names its item; null if the line is too broken to show one
        record Invalid(LineError error, @Nullable String sku) implements Line {

            public Invalid(LineError error) {
                this(error, null);
            }
        }
    }
}
