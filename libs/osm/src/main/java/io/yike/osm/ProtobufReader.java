package io.yike.osm;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Reads a Protocol Buffers message field by field (https://protobuf.dev/programming-guides/encoding/). Reading beyond
/// its end throws an [IndexOutOfBoundsException].
///
/// The library osmpbf reads the same data, but loading its classes makes a district's first read a quarter slower.
final class ProtobufReader {

    private final byte[] bytes;
    private final int end;
    private int at;
    private int field;
    private int wireType;

    private ProtobufReader(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.at = from;
        this.end = end;
    }

    static ProtobufReader of(byte[] bytes) {
        return new ProtobufReader(bytes, 0, bytes.length);
    }

    boolean hasMore() {
        return at < end;
    }

    /// Advances to the next field and returns its number, or 0 at the end. Read its value or call [#skip].
    int next() {
        if (at >= end) {
            return 0;
        }
        int key = (int) number();
        field = key >>> 3;
        wireType = key & 7;
        return field;
    }

    void skip() {
        switch (wireType) {
            case 0 -> number();
            case 1 -> at += 8;
            case 2 -> message();
            case 5 -> at += 4;
            default -> throw new IndexOutOfBoundsException("field " + field + " is of the unknown kind " + wireType);
        }
    }

    long number() {
        long number = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            if (at >= end) {
                throw new IndexOutOfBoundsException("the message ends within a number");
            }
            byte part = bytes[at++];
            number |= (part & 127L) << shift;
            if (part >= 0) {
                break;
            }
        }
        return number;
    }

    /// A zigzag-encoded number.
    long signed() {
        long number = number();
        return (number >>> 1) ^ -(number & 1);
    }

    /// A length-delimited field: a nested message, a string or packed numbers.
    ProtobufReader message() {
        long length = number();
        if (length < 0 || length > end - at) {
            throw new IndexOutOfBoundsException("a part of " + length + " bytes does not fit");
        }
        ProtobufReader inside = new ProtobufReader(bytes, at, at + (int) length);
        at += (int) length;
        return inside;
    }

    byte[] content() {
        return Arrays.copyOfRange(bytes, at, end);
    }

    String text() {
        return new String(bytes, at, end - at, StandardCharsets.UTF_8);
    }
}
