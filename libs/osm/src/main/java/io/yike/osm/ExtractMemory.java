package io.yike.osm;

import io.yike.memory.MemoryBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Lets the readers of a large extract take turns with each other, and with imports and plans. Several services read
/// the same file when it is replaced, and each needs much more memory while it reads than afterwards.
public final class ExtractMemory {

    private static final long HEAP_BYTES_PER_FILE_BYTE = 15;

    private ExtractMemory() {}

    /// Runs the reader once the [MemoryBudget] has room for it.
    public static <T> T read(Path file, MemoryBudget.Work<T, IOException> reader) throws IOException {
        return MemoryBudget.SHARED.runInTurn(HEAP_BYTES_PER_FILE_BYTE * Files.size(file), reader);
    }
}
