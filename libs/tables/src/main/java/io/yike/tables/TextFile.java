package io.yike.tables;

import io.yike.tables.UnreadableTable.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mozilla.universalchardet.UniversalDetector;

/// Text files in the encodings that spreadsheets save.
public final class TextFile {

    private static final int BYTE_ORDER_MARK = 0xFEFF;
    private static final int BUFFER = 1 << 16;

    private static final List<String> COMMON = List.of(
            "UTF-8",
            "UTF-16LE",
            "UTF-16BE",
            "GB18030",
            "x-windows-950",
            "windows-31j",
            "EUC-JP",
            "x-windows-949",
            "x-windows-874",
            "windows-1250",
            "windows-1251",
            "windows-1252",
            "windows-1253",
            "windows-1254",
            "windows-1255",
            "windows-1256",
            "windows-1257",
            "windows-1258",
            "IBM850",
            "x-MacRoman");

    /// Programs write the larger character set under the smaller one's name.
    private static final Map<String, String> SUPERSETS = Map.of(
            "US-ASCII", "UTF-8",
            "GB2312", "GB18030",
            "GBK", "GB18030",
            "Big5", "x-windows-950",
            "Shift_JIS", "windows-31j",
            "EUC-KR", "x-windows-949",
            "TIS-620", "x-windows-874");

    private TextFile() {}

    /// Opens the file as text, skipping a byte order mark.
    ///
    /// @throws UnreadableTable if the file does not decode
    public static Reader open(Path file, ReadOptions options) throws IOException {
        return read(file, encoding(file, options));
    }

    static Reader read(Path file, Charset encoding) throws IOException {
        BufferedReader reader = Files.newBufferedReader(file, encoding);
        reader.mark(1);
        if (reader.read() != BYTE_ORDER_MARK) {
            reader.reset();
        }
        return reader;
    }

    /// The encodings to offer to a user who sees wrong letters.
    static List<String> choices(Charset used) {
        return Stream.concat(COMMON.stream(), Stream.of(used.name())).distinct().toList();
    }

    /// Returns the file's encoding, in which the whole file decodes.
    static Charset encoding(Path file, ReadOptions options) throws IOException {
        Charset encoding = choose(options, UniversalDetector.detectCharset(file));
        requireDecodable(file, encoding);
        return encoding;
    }

    /// The user's choice comes first, and then a declared code page. Programs declare an encoding whatever they write,
    /// so a declaration only decides between code pages.
    ///
    /// @param detected the detector's result, which is null if it has none
    static Charset choose(ReadOptions options, @Nullable String detected) throws UnreadableTable {
        String chosen = options.encoding();
        if (chosen != null) {
            try {
                return superset(Charset.forName(chosen));
            } catch (IllegalArgumentException unknown) {
                throw new UnreadableTable(Kind.UNKNOWN_ENCODING, chosen);
            }
        }
        Charset found = common(detected);
        Charset declared = options.declared();
        if (declared != null && !isUnicode(superset(declared)) && (found == null || !isUnicode(found))) {
            return superset(declared);
        }
        return found == null ? StandardCharsets.UTF_8 : superset(found);
    }

    /// Returns the detector's result if it is one of the common encodings. For a few Chinese words or accented
    /// letters, the detector may name one that no spreadsheet saves, such as KOI8-R.
    static @Nullable Charset common(@Nullable String detected) {
        Charset found = detected == null ? null : Charset.forName(detected, null);
        return found != null && COMMON.contains(superset(found).name()) ? found : null;
    }

    private static boolean isUnicode(Charset encoding) {
        return encoding.name().startsWith("UTF");
    }

    private static Charset superset(Charset encoding) {
        return Charset.forName(SUPERSETS.getOrDefault(encoding.name(), encoding.name()));
    }

    /// A reader would fail too, but only in the middle of an import, and without telling the line.
    private static void requireDecodable(Path file, Charset encoding) throws IOException {
        CharsetDecoder decoder = encoding.newDecoder();
        ByteBuffer bytes = ByteBuffer.allocate(BUFFER);
        CharBuffer text = CharBuffer.allocate(2 * BUFFER);
        long line = 1;
        try (FileChannel channel = FileChannel.open(file)) {
            for (boolean isLast = false; !isLast; bytes.compact()) {
                isLast = channel.read(bytes) < 0;
                CoderResult result = decoder.decode(bytes.flip(), text.clear(), isLast);
                line += text.flip().chars().filter(letter -> letter == '\n').count();
                if (result.isError()) {
                    throw UnreadableTable.atLine(Kind.ENCODING_UNCLEAR, line);
                }
            }
        }
    }
}
