package io.yike.tables;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Counts what the bytes of a text would be in each encoding.
final class ByteCensus {

    /// Tills cut names at a number of bytes, in the midst of a letter. Of a text in another encoding, hardly
    /// one letter in five is right by chance.
    private static final int LETTERS_PER_FAULT = 3;

    private final int[] first = {-1, -1, -1};
    private final HighByteRuns runs = new HighByteRuns();
    private int previous;
    private long count;
    private long zerosAtEven;
    private long zerosAtOdd;
    private long controls;

    private int utf8Missing;
    private int utf8Lead;
    private boolean utf8FollowsLetter;
    private long utf8Faults;
    private long utf8Pairs;
    private long utf8Longer;
    private long utf8Rare;

    private int gbPlace;
    private long gbFaults;
    private long gbLetters;

    void add(byte[] bytes, int length) {
        for (int i = 0; i < length; i++) {
            int next = bytes[i] & 0xFF;
            if (count < first.length) {
                first[(int) count] = next;
            }
            if (next == 0) {
                if ((count & 1) == 0) {
                    zerosAtEven++;
                } else {
                    zerosAtOdd++;
                }
            }
            controls += next < ' ' && next != '\t' && next != '\r' && next != '\n' ? 1 : 0;
            count++;
            if (next >= 0x80 || utf8Missing > 0) {
                utf8(next);
            }
            if (next >= 0x80 || gbPlace > 0) {
                gb18030(next);
            }
            runs.add(next);
            previous = next;
        }
    }

    private void utf8(int next) {
        if (utf8Missing > 0) {
            if ((next & 0xC0) == 0x80) {
                utf8Missing--;
                if (utf8Missing == 0) {
                    utf8Letter(next);
                }
                return;
            }
            utf8Faults++;
            utf8Missing = 0;
        }
        if (next >= 0x80) {
            utf8Lead = next;
            utf8FollowsLetter = HighByteRuns.isLetter(previous);
            utf8Missing = next < 0xC2 ? 0 : next < 0xE0 ? 1 : next < 0xF0 ? 2 : next < 0xF5 ? 3 : 0;
            if (utf8Missing == 0) {
                utf8Faults++;
            }
        }
    }

    private void utf8Letter(int last) {
        if (utf8Lead >= 0xE0) {
            utf8Longer++;
        } else {
            utf8Pairs++;
            // U+0180 to U+037F and U+0500 to U+05BF: phonetic signs, loose accents, Armenian.
            boolean isRare = (utf8Lead >= 0xC6 && utf8Lead <= 0xCD) || (utf8Lead >= 0xD4 && utf8Lead <= 0xD6);
            boolean isCombiningAccent = utf8Lead == 0xCC && utf8FollowsLetter;
            // Common Chinese characters end in a byte from 0xA1.
            if (isRare && !isCombiningAccent && last >= 0xA1) {
                utf8Rare++;
            }
        }
    }

    /// Letters of two bytes, or of four whose second and fourth are digits.
    private void gb18030(int next) {
        boolean isDigit = next >= 0x30 && next <= 0x39;
        boolean isLead = next >= 0x81 && next <= 0xFE;
        switch (gbPlace) {
            case 0 -> gbLead(next);
            case 1 -> {
                if (isDigit) {
                    gbPlace = 2;
                } else {
                    gbPlace = 0;
                    if (next >= 0x40 && next <= 0xFE && next != 0x7F) {
                        gbLetters++;
                    } else {
                        gbFaults++;
                        gbLead(next);
                    }
                }
            }
            case 2 -> {
                gbPlace = isLead ? 3 : 0;
                gbFaults += isLead ? 0 : 1;
            }
            default -> {
                gbPlace = 0;
                gbLetters += isDigit ? 1 : 0;
                gbFaults += isDigit ? 0 : 1;
            }
        }
    }

    private void gbLead(int next) {
        if (next == 0x80 || next == 0xFF) {
            gbFaults++;
        } else if (next > 0x80) {
            gbPlace = 1;
        }
    }

    @Nullable Charset marked() {
        if (first[0] == 0xEF && first[1] == 0xBB && first[2] == 0xBF) {
            return StandardCharsets.UTF_8;
        }
        if (first[0] == 0xFF && first[1] == 0xFE) {
            return StandardCharsets.UTF_16LE;
        }
        return first[0] == 0xFE && first[1] == 0xFF ? StandardCharsets.UTF_16BE : null;
    }

    /// Digits, separators and line ends have a zero each, always on the same side.
    boolean isUtf16() {
        long more = Math.max(zerosAtEven, zerosAtOdd);
        return more * 20 > count && more > 4 * Math.min(zerosAtEven, zerosAtOdd);
    }

    boolean isBigEndian() {
        return zerosAtEven > zerosAtOdd;
    }

    boolean hasNoZeros() {
        return zerosAtEven + zerosAtOdd == 0;
    }

    /// A few Chinese letters in GB18030 may by chance be UTF-8, but then of signs that no table of goods holds.
    boolean isUtf8ByChance() {
        return utf8Longer == 0 && utf8Rare > 0 && isWholeGb18030();
    }

    boolean isUtf8() {
        long faults = utf8Faults + (utf8Missing > 0 ? 1 : 0);
        return faults == 0 || utf8Longer + utf8Pairs > faults * LETTERS_PER_FAULT;
    }

    /// A code page gives almost any bytes a meaning; only control characters give a binary file away.
    boolean isText() {
        return controls <= 1 || controls * 20 < count;
    }

    HighByteRuns runs() {
        return runs;
    }

    boolean isWholeGb18030() {
        return gbFaults == 0 && gbPlace == 0;
    }

    boolean isGb18030() {
        return isWholeGb18030() || (gbLetters > gbFaults * LETTERS_PER_FAULT && controls * 100 < count);
    }
}
