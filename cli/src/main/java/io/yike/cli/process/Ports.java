package io.yike.cli.process;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// Assigns ports to parts: the preferred one, or a free one if that is taken.
///
/// A part binds its port long after the choice, and frees it whenever it restarts. So each port is reserved by a UDP
/// socket with the same number, which no other process can bind meanwhile. Unlike a lock file, this works between
/// users with private temporary folders, and the operating system ends it when the process is killed.
public final class Ports implements AutoCloseable {

    /// Ports are chosen below every system's ephemeral range. An outgoing connection could take an ephemeral port
    /// before its server is up, which may be half a minute later.
    private static final int FIRST = 20_000;

    private static final int LAST = 32_000;

    private final List<DatagramSocket> reservations = new ArrayList<>();
    private final boolean honoursPreferences;

    public Ports() {
        this(true);
    }

    private Ports(boolean honoursPreferences) {
        this.honoursPreferences = honoursPreferences;
    }

    /// Assigns only random ports, never a preferred one, so that no client of a real installation connects by
    /// mistake.
    public static Ports random() {
        return new Ports(false);
    }

    /// Returns a free port without reserving it, for the settings of a stack that will reserve it itself.
    public static int findFree() throws IOException {
        try (var ports = random()) {
            return ports.take(0);
        }
    }

    public boolean honoursPreferences() {
        return honoursPreferences;
    }

    /// Reserves the preferred port if it is free and not yet reserved, else any free port.
    ///
    /// @param preferred 0 for no preference
    public synchronized int take(int preferred) throws IOException {
        if (honoursPreferences && preferred != 0 && reserve(preferred)) {
            return preferred;
        }
        for (var tried = 0; tried < LAST - FIRST; tried++) {
            var port = ThreadLocalRandom.current().nextInt(FIRST, LAST);
            if (reserve(port)) {
                return port;
            }
        }
        throw new BindException("no port from " + FIRST + " to " + LAST + " is free");
    }

    /// Ends all reservations.
    @Override
    public synchronized void close() {
        reservations.forEach(DatagramSocket::close);
        reservations.clear();
    }

    /// The reservation comes first, because the check binds the port, which could make another stack's part fail.
    private boolean reserve(int port) throws IOException {
        DatagramSocket reservation;
        try {
            reservation = new DatagramSocket(port, InetAddress.getLoopbackAddress());
        } catch (BindException reserved) {
            return false;
        }
        if (!isFree(port)) {
            reservation.close();
            return false;
        }
        reservations.add(reservation);
        return true;
    }

    /// Whether a server could bind the port, both on loopback and on all interfaces.
    public static boolean isFree(int port) {
        return canBind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                && canBind(new InetSocketAddress(port));
    }

    private static boolean canBind(InetSocketAddress address) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
