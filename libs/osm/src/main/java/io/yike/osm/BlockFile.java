package io.yike.osm;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/// The outer layer of the PBF format: a header block, then data blocks, each compressed separately.
final class BlockFile {

    /// The maximum sizes of a block and of its header, as the PBF format defines them.
    private static final int MAX_BLOCK_BYTES = 32 * 1024 * 1024;

    private static final int MAX_BLOCK_HEADER_BYTES = 64 * 1024;

    private static final String NO_EXTRACT = "is not an OpenStreetMap extract in PBF format. "
            + "Convert other formats with: osmium cat FILE -o city.osm.pbf";

    private BlockFile() {}

    interface BlockHandler {

        void read(ProtobufReader block) throws UnreadableExtract;
    }

    static void read(Path file, BlockHandler header, BlockHandler data) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new UnreadableExtract(file, "does not exist or is not a file.");
        }
        if (!Files.isReadable(file)) {
            throw new UnreadableExtract(file, "cannot be read: permission denied.");
        }
        boolean isExtract = false;
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            while (hasMore(in)) {
                ProtobufReader head = ProtobufReader.of(bytes(in, in.readInt(), MAX_BLOCK_HEADER_BYTES));
                String type = "";
                long size = 0;
                for (int field = head.next(); field != 0; field = head.next()) {
                    switch (field) {
                        case 1 -> type = head.message().text();
                        case 3 -> size = head.number();
                        default -> head.skip();
                    }
                }
                isExtract |= type.equals("OSMHeader");
                if (!isExtract) {
                    break;
                }
                byte[] blob = bytes(in, size, MAX_BLOCK_BYTES);
                switch (type) {
                    case "OSMHeader" -> header.read(decompress(file, blob));
                    case "OSMData" -> data.read(decompress(file, blob));
                    default -> {}
                }
            }
        } catch (EOFException e) {
            throw new UnreadableExtract(file, isExtract ? "is truncated. Download or copy it again." : NO_EXTRACT, e);
        } catch (IndexOutOfBoundsException | DataFormatException e) {
            throw new UnreadableExtract(file, isExtract ? "is damaged. Download or copy it again." : NO_EXTRACT, e);
        }
        if (!isExtract) {
            throw new UnreadableExtract(file, NO_EXTRACT);
        }
    }

    private static boolean hasMore(DataInputStream in) throws IOException {
        in.mark(1);
        boolean more = in.read() >= 0;
        in.reset();
        return more;
    }

    private static byte[] bytes(DataInputStream in, long count, int limit) throws IOException {
        if (count < 0 || count > limit) {
            throw new IndexOutOfBoundsException("a block of " + count + " bytes");
        }
        byte[] bytes = new byte[(int) count];
        in.readFully(bytes);
        return bytes;
    }

    private static ProtobufReader decompress(Path file, byte[] bytes) throws DataFormatException, UnreadableExtract {
        ProtobufReader blob = ProtobufReader.of(bytes);
        int size = 0;
        byte[] compressed = new byte[0];
        for (int field = blob.next(); field != 0; field = blob.next()) {
            switch (field) {
                case 1 -> {
                    return blob.message();
                }
                case 2 -> size = Math.clamp(blob.number(), 0, MAX_BLOCK_BYTES);
                case 3 -> compressed = blob.message().content();
                case 4 -> throw unsupported(file, "LZMA");
                case 5 -> throw unsupported(file, "bzip2");
                case 6 -> throw unsupported(file, "LZ4");
                case 7 -> throw unsupported(file, "ZSTD");
                default -> blob.skip();
            }
        }
        return ProtobufReader.of(inflate(compressed, size));
    }

    private static UnreadableExtract unsupported(Path file, String compression) {
        return new UnreadableExtract(
                file,
                "is compressed with " + compression + ", but only zlib is supported. "
                        + "Convert it with: osmium cat FILE -o city.osm.pbf -f pbf,pbf_compression=zlib");
    }

    private static byte[] inflate(byte[] compressed, int size) throws DataFormatException {
        byte[] bytes = new byte[size];
        try (Inflater inflater = new Inflater()) {
            inflater.setInput(compressed);
            int read = 0;
            while (read < size) {
                int more = inflater.inflate(bytes, read, size - read);
                if (more == 0) {
                    throw new DataFormatException("a block ends early");
                }
                read += more;
            }
        }
        return bytes;
    }
}
