package io.yike.cli.process;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/// Finds out which process listens on a local port.
///
/// A response on a port does not prove that it came from the process just started, because another stack may have taken
/// the port meanwhile. Linux lists each process's sockets in `/proc`. On other systems the owner stays unknown.
final class PortOwner {

    private static final Path PROC = Path.of("/proc");
    private static final String LISTENING = "0A";

    private PortOwner() {}

    /// Whether the port is known to belong to a process other than this one and its descendants.
    static boolean isAnotherProcess(ProcessHandle process, int port) {
        try {
            var listening = socketsListeningOn(port);
            return !listening.isEmpty()
                    && Stream.concat(Stream.of(process), process.descendants())
                            .noneMatch(one -> holdsAny(one.pid(), listening));
        } catch (IOException notLinux) {
            return false;
        }
    }

    /// The inodes of the sockets that listen on the port, from the kernel's IPv4 and IPv6 tables.
    private static Set<String> socketsListeningOn(int port) throws IOException {
        var suffix = ":%04X".formatted(port);
        var inodes = new HashSet<String>();
        for (var table : new String[] {"tcp", "tcp6"}) {
            var file = PROC.resolve("net").resolve(table);
            if (Files.isReadable(file)) {
                for (var line : Files.readAllLines(file)) {
                    // The columns are: slot, local address, remote address, state, queues, timer,
                    // retransmits, user, timeout, inode.
                    var fields = line.strip().split("\\s+", -1);
                    if (fields.length > 9 && fields[1].endsWith(suffix) && fields[3].equals(LISTENING)) {
                        inodes.add("socket:[" + fields[9] + "]");
                    }
                }
            }
        }
        return inodes;
    }

    private static boolean holdsAny(long pid, Set<String> sockets) {
        var descriptors = PROC.resolve(Long.toString(pid)).resolve("fd");
        try (var all = Files.newDirectoryStream(descriptors)) {
            for (var descriptor : all) {
                if (isOneOf(descriptor, sockets)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException ended) {
            return false;
        }
    }

    private static boolean isOneOf(Path descriptor, Set<String> sockets) {
        try {
            return sockets.contains(Files.readSymbolicLink(descriptor).toString());
        } catch (IOException closed) {
            return false;
        }
    }
}
