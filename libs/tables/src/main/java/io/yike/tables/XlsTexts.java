package io.yike.tables;

import io.yike.tables.UnreadableTable.Kind;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.poi.hssf.record.RecordInputStream;
import org.apache.poi.util.CodePageUtil;
import org.jspecify.annotations.Nullable;
import org.mozilla.universalchardet.UniversalDetector;

/// Reads the strings of an `.xls` file. Since Excel 97 they are Unicode. Older formats use a code page, which POS
/// systems often omit or declare as Western whatever they write. Such strings are kept as one character per byte, until
/// all of them have been seen and the encoding can be detected as for a text file.
final class XlsTexts {

    private final UniversalDetector detector = new UniversalDetector();
    private boolean isUnicode;
    private @Nullable Charset declared;

    void useUnicode() {
        isUnicode = true;
    }

    boolean isUnicode() {
        return isUnicode;
    }

    void declareCodePage(int number) {
        try {
            Charset charset = Charset.forName(CodePageUtil.codepageToEncoding(number));
            declared = charset.name().equals("windows-1252") ? null : charset;
        } catch (UnsupportedEncodingException | IllegalArgumentException unknown) {
            declared = null;
        }
    }

    /// Reads a string that follows its length.
    String read(RecordInputStream record, int length) {
        if (length == 0) {
            return "";
        }
        if (isUnicode) {
            return (record.readUByte() & 1) == 0
                    ? record.readCompressedUnicode(length)
                    : record.readUnicodeLEString(length);
        }
        byte[] bytes = new byte[Math.min(length, record.remaining())];
        record.readFully(bytes);
        String text = new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", "");
        detector.handleData((text + '\n').getBytes(StandardCharsets.ISO_8859_1));
        return text;
    }

    /// Reads a number format, whose length has only one byte before Excel 97.
    String format(RecordInputStream record) {
        return read(record, isUnicode ? record.readUShort() : record.readUByte());
    }

    /// Returns the encoding of all strings that were read.
    Charset encoding(ReadOptions options) throws UnreadableTable {
        detector.dataEnd();
        String detected = detector.getDetectedCharset();
        if (TextFile.common(detected) == null && declared == null && options.encoding() == null) {
            throw new UnreadableTable(Kind.ENCODING_UNCLEAR, "");
        }
        return TextFile.choose(options.declaring(declared), detected);
    }
}
