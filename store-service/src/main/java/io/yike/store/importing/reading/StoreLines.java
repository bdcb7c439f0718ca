package io.yike.store.importing.reading;

import io.yike.store.importing.ImportLines;
import io.yike.store.importing.ImportReport;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One store's lines of a chain's catalogue. Its report has no sample rows, because the store's staff can read it and
/// the rows may be those of another store.
///
/// @param file describes the whole file
record StoreLines(ImportLines file, NextLine lines, AllLines all, Closeable resources) implements ImportLines {

    /// Returns a line, or null after the last.
    @FunctionalInterface
    interface NextLine {
        @Nullable Line get() throws IOException;
    }

    /// Passes all of the store's lines to the consumer.
    @FunctionalInterface
    interface AllLines {

        void forEach(Consumer<Line> consumer) throws IOException;
    }

    @Override
    public ImportReport report() {
        ImportReport whole = file.report();
        return new ImportReport(whole.heading(), whole.ignored(), whole.priceUnit(), null, null);
    }

    @Override
    public Numbering numbering() {
        return file.numbering();
    }

    @Override
    public @Nullable Line next() throws IOException {
        return lines.get();
    }

    @Override
    public void readAgain(Consumer<Line> consumer) throws IOException {
        all.forEach(consumer);
    }

    @Override
    public void close() throws IOException {
        resources.close();
    }
}
