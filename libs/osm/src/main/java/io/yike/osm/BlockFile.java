package io.yike.osm;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import crosby.binary.Osmformat.HeaderBlock;
import crosby.binary.file.BlockInputStream;
import crosby.binary.file.BlockReaderAdapter;
import crosby.binary.file.FileBlock;
import crosby.binary.file.FileBlockPosition;
import crosby.binary.file.FileFormatException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the blocks of a PBF file with osmpbf, and explains its failures to an operator.
final class BlockFile implements BlockReaderAdapter {

    private static final String NO_EXTRACT = "is not an OpenStreetMap extract in PBF format. "
            + "Convert other formats with: osmium cat FILE -o city.osm.pbf";

    private final Path file;
    private final FileChannel channel;
    private final BlockHandler<HeaderBlock> header;
    private final BlockHandler<ByteString> data;

    /// The end of the last complete block. osmpbf itself takes a truncated file for a complete one.
    private long end;

    interface BlockHandler<T> {

        void read(T block) throws IOException;
    }

    private BlockFile(Path file, FileChannel channel, BlockHandler<HeaderBlock> header, BlockHandler<ByteString> data) {
        this.file = file;
        this.channel = channel;
        this.header = header;
        this.data = data;
    }

    static void read(Path file, BlockHandler<HeaderBlock> header, BlockHandler<ByteString> data) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new UnreadableExtract(file, "does not exist or is not a file.");
        }
        if (!Files.isReadable(file)) {
            throw new UnreadableExtract(file, "cannot be read: permission denied.");
        }
        try (FileChannel channel = FileChannel.open(file)) {
            new BlockFile(file, channel, header, data).readBlocks();
        }
    }

    private void readBlocks() throws IOException {
        try {
            new BlockInputStream(Channels.newInputStream(channel), this).process();
        } catch (UncheckedIOException
                | FileFormatException
                | InvalidProtocolBufferException
                | IndexOutOfBoundsException
                | NegativeArraySizeException failure) {
            throw failure.getCause() instanceof UnreadableExtract explained
                    ? explained
                    : new UnreadableExtract(
                            file, end > 0 ? "is damaged. Download or copy it again." : NO_EXTRACT, failure);
        }
        if (end == 0 || end < channel.size()) {
            throw new UnreadableExtract(file, end > 0 ? "is truncated. Download or copy it again." : NO_EXTRACT);
        }
    }

    @Override
    public boolean skipBlock(FileBlockPosition block) {
        return false;
    }

    @Override
    public void handleBlock(FileBlock block) {
        try {
            ByteString content = block.getData();
            if (content == null) {
                throw new UnreadableExtract(
                        file,
                        "has a compression other than zlib. "
                                + "Convert it with: osmium cat FILE -o city.osm.pbf -f pbf,pbf_compression=zlib");
            }
            if (block.getType().equals("OSMHeader")) {
                header.read(HeaderBlock.parseFrom(content));
            } else if (end == 0) {
                throw new UnreadableExtract(file, NO_EXTRACT);
            } else if (block.getType().equals("OSMData")) {
                data.read(content);
            }
            end = channel.position();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void complete() {}
}
