package io.yike.drills.drill;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// A file system in memory that can be filled to the last block.
final class SmallDisk {

    /// The size of the filler file, which is also the space that deleting it frees.
    private static final long BALLAST_BYTES = 128L << 20;

    private final Path folder;

    private SmallDisk(Path folder) {
        this.folder = folder;
    }

    /// Mounts a tmpfs at the folder. Only the blocks in use take memory.
    static SmallDisk mount(Path folder) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        try {
            run("mount", "-t", "tmpfs", "-o", "size=2g,mode=700", "yike-drill", folder.toString());
        } catch (IOException refused) {
            throw new IOException(
                    "this drill mounts a tmpfs, which needs Linux and either root or a user namespace"
                            + " (unshare -Urm ./yike drill disk-full): " + refused.getMessage(),
                    refused);
        }
        return new SmallDisk(folder);
    }

    Path folder() {
        return folder;
    }

    /// Shrinks the disk, so that little memory is needed, and fills the rest.
    void fill() throws IOException, InterruptedException {
        var store = Files.getFileStore(folder);
        long size = store.getTotalSpace() - store.getUnallocatedSpace() + BALLAST_BYTES;
        run("mount", "-o", "remount,size=" + size, folder.toString());
        topUp();
    }

    /// Fills any space that PostgreSQL has freed since the disk was last full.
    void topUp() throws IOException {
        var block = new byte[4096];
        try (var out = Files.newOutputStream(ballast(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                out.write(block);
            }
        } catch (IOException failure) {
            if (Files.getFileStore(folder).getUsableSpace() > BALLAST_BYTES / 2) {
                throw failure;
            }
        }
    }

    void free() throws IOException {
        Files.delete(ballast());
    }

    void unmount() throws IOException, InterruptedException {
        run("umount", folder.toString());
    }

    private Path ballast() {
        return folder.resolve("ballast");
    }

    private static void run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(output.strip());
        }
    }
}
