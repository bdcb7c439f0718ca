package io.yike.benchmarks.screens;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// A TCP proxy with the delay and bandwidth of Lighthouse's slow 4G. All connections share the bandwidth. Unlike the
/// browser's own throttling, it also slows down a service worker's requests.
final class SlowLine implements AutoCloseable {

    private static final Duration ROUND_TRIP = Duration.ofMillis(150);
    private static final int PACKET_BYTES = 1460;

    /// An empty packet ends the stream.
    private record Packet(long dueNanos, ByteBuffer content) {}

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Direction down = new Direction(200_000);
    private final Direction up = new Direction(94_000);
    private final AtomicLong downloadedBytes = new AtomicLong();
    private volatile long lastPacketNanos = System.nanoTime();
    private volatile boolean isSlow;

    SlowLine(URI server) throws IOException {
        Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
                try {
                    Socket client = listener.accept();
                    Thread.startVirtualThread(() -> connect(client, server));
                } catch (IOException _) {
                    // The line was closed.
                }
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    /// A line that is not slow passes everything at once.
    void setSlow(boolean next) {
        isSlow = next;
    }

    long downloadedBytes() {
        return downloadedBytes.get();
    }

    Duration idleFor() {
        return Duration.ofNanos(System.nanoTime() - lastPacketNanos);
    }

    private void connect(Socket client, URI server) {
        try (client;
                var upstream = new Socket(server.getHost(), server.getPort())) {
            client.setTcpNoDelay(true);
            upstream.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> pass(client, upstream, up));
            pass(upstream, client, down);
        } catch (IOException _) {
            // The browser reports the failed request.
        }
    }

    private void pass(Socket from, Socket to, Direction direction) {
        BlockingQueue<Packet> inFlight = new LinkedBlockingQueue<>();
        Thread.startVirtualThread(() -> send(from, direction, inFlight));
        try (to) {
            for (Packet packet = inFlight.take(); packet.content().hasRemaining(); packet = inFlight.take()) {
                sleepUntil(packet.dueNanos());
                to.getOutputStream().write(packet.content().array());
                lastPacketNanos = System.nanoTime();
                downloadedBytes.addAndGet(direction == down ? packet.content().remaining() : 0);
            }
        } catch (IOException | InterruptedException _) {
            // One side has closed the connection.
        }
    }

    /// Reads a packet only when the previous one has its turn, so that the connections alternate.
    private void send(Socket from, Direction direction, BlockingQueue<Packet> inFlight) {
        byte[] buffer = new byte[PACKET_BYTES];
        try {
            for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
                boolean isDelayed = isSlow;
                long turn = isDelayed ? direction.reserve(length) : System.nanoTime();
                long delay = isDelayed ? direction.nanosFor(length) + ROUND_TRIP.toNanos() / 2 : 0;
                inFlight.add(new Packet(turn + delay, ByteBuffer.wrap(Arrays.copyOf(buffer, length))));
                sleepUntil(turn);
            }
        } catch (IOException | InterruptedException _) {
            // One side has closed the connection.
        }
        inFlight.add(new Packet(0, ByteBuffer.allocate(0)));
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos - System.nanoTime());
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    private static final class Direction {
        private final long bytesPerSecond;
        private long freeAtNanos = System.nanoTime();

        Direction(long bytesPerSecond) {
            this.bytesPerSecond = bytesPerSecond;
        }

        long nanosFor(int bytes) {
            return TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
        }

        /// Returns the time at which the packet's transmission begins.
        synchronized long reserve(int bytes) {
            long turn = Math.max(freeAtNanos, System.nanoTime());
            freeAtNanos = turn + nanosFor(bytes);
            return turn;
        }
    }
}
