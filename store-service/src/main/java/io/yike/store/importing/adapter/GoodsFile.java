package io.yike.store.importing.adapter;

import io.yike.kit.importjob.ImportProgress;
import io.yike.store.importing.reading.ImportOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// An uploaded list of goods, and how to read it.
record GoodsFile(Path path, ImportOptions options, boolean isNdjson, ImportProgress progress) {

    /// Counts the line feeds, which means nothing for a workbook.
    long countLines() throws IOException {
        long lines = 0;
        byte[] buffer = new byte[1 << 16];
        try (InputStream bytes = Files.newInputStream(path)) {
            for (int count = bytes.read(buffer); count >= 0; count = bytes.read(buffer)) {
                for (int i = 0; i < count; i++) {
                    lines += buffer[i] == '\n' ? 1 : 0;
                }
            }
        }
        return lines;
    }
}
