package io.yike.osm;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/// Writes a Protocol Buffers message field by field.
final class ProtobufWriter {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    ProtobufWriter number(int field, long number) {
        varint((long) field << 3);
        varint(number);
        return this;
    }

    ProtobufWriter signed(int field, long number) {
        return number(field, zigzag(number));
    }

    ProtobufWriter bytes(int field, byte[] content) {
        varint((long) field << 3 | 2);
        varint(content.length);
        out.writeBytes(content);
        return this;
    }

    ProtobufWriter text(int field, String text) {
        return bytes(field, text.getBytes(StandardCharsets.UTF_8));
    }

    ProtobufWriter message(int field, ProtobufWriter message) {
        return bytes(field, message.toBytes());
    }

    ProtobufWriter packed(int field, long... numbers) {
        ProtobufWriter packed = new ProtobufWriter();
        for (long number : numbers) {
            packed.varint(number);
        }
        return message(field, packed);
    }

    /// Packs each number as its signed difference from the previous one.
    ProtobufWriter deltas(int field, long... numbers) {
        long[] deltas = new long[numbers.length];
        for (int i = 0; i < numbers.length; i++) {
            deltas[i] = zigzag(numbers[i] - (i == 0 ? 0 : numbers[i - 1]));
        }
        return packed(field, deltas);
    }

    byte[] toBytes() {
        return out.toByteArray();
    }

    private static long zigzag(long number) {
        return (number << 1) ^ (number >> 63);
    }

    private void varint(long number) {
        long rest = number;
        while (rest >>> 7 != 0) {
            out.write((int) ((rest & 127) | 128));
            rest >>>= 7;
        }
        out.write((int) rest);
    }
}
