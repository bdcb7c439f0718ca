package io.yike.tables;

import io.yike.memory.MemoryBudget;
import io.yike.tables.UnreadableTable.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A workbook's shared strings and cells. Strings are packed as UTF-8 into byte arrays, so a million names have almost
/// no memory overhead.
final class SharedTexts {

    private static final int PAGE = 1 << 20;
    private static final int MAX_TEXT_BYTES = 0xFFFF;

    /// A string's offset, and its entry in the index of a [PackedWorkbook].
    private static final int BYTES_PER_TEXT = Integer.BYTES + Long.BYTES;
    /// The memory limit, which is enough for a million items with distinct barcodes and names.
    private static final long MAX_BYTES = 128L << 20;

    private final List<byte[]> pages = new ArrayList<>();
    private final MemoryBudget.Holding memory = MemoryBudget.holding();
    /// The offset of each string across all pages. A string starts with its length in two bytes.
    private int[] offsets = new int[1024];
    private int size;
    private int usedInPage = PAGE;

    /// Appends a string, truncated to 65,535 bytes.
    ///
    /// @throws UnreadableTable if the table exceeds its memory limit
    void add(String text) throws UnreadableTable {
        if ((long) pages.size() * PAGE + (long) offsets.length * Integer.BYTES > MAX_BYTES) {
            throw new UnreadableTable(Kind.TOO_LARGE, "");
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, MAX_TEXT_BYTES);
        if (usedInPage + 2 + length > PAGE) {
            memory.add(PAGE);
            pages.add(new byte[PAGE]);
            usedInPage = 0;
        }
        if (size == offsets.length) {
            memory.add((long) size * BYTES_PER_TEXT);
            offsets = Arrays.copyOf(offsets, size * 2);
        }
        byte[] page = pages.getLast();
        offsets[size] = (pages.size() - 1) * PAGE + usedInPage;
        page[usedInPage] = (byte) (length >>> 8);
        page[usedInPage + 1] = (byte) length;
        System.arraycopy(bytes, 0, page, usedInPage + 2, length);
        usedInPage += 2 + length;
        size++;
    }

    void release() {
        memory.release();
    }

    boolean has(int index) {
        return index >= 0 && index < size;
    }

    String get(int index) {
        byte[] page = pages.get(offsets[index] / PAGE);
        int at = offsets[index] % PAGE;
        int length = (page[at] & 0xFF) << 8 | (page[at + 1] & 0xFF);
        return new String(page, at + 2, length, StandardCharsets.UTF_8);
    }
}
