package io.yike.benchmarks.store;

import io.yike.cli.engine.RedisEngine;
import io.yike.engines.Binaries;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.RankingRequest;
import io.yike.travel.Coordinate;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A baseline that uses Redis's GEOSEARCH.
final class RedisNearest extends NearestFirst {

    private static final String PASSWORD = "benchmark";

    private final Process server;
    private final Socket socket;
    private final InputStream replies;
    private final OutputStream commands;

    RedisNearest(NationwideStores nation, List<IndexedStore> outlets) throws IOException, InterruptedException {
        super(nation, outlets);
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path folder = Files.createTempDirectory("yike-redis");
        RedisEngine engine = new RedisEngine(
                new Binaries(folder.resolve("binaries")),
                folder.resolve("data"),
                folder.resolve("log"),
                port,
                PASSWORD);
        this.server = new ProcessBuilder(engine.prepare().command())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        this.socket = connected(port);
        this.replies = new BufferedInputStream(socket.getInputStream());
        this.commands = new BufferedOutputStream(socket.getOutputStream());
        send("AUTH", PASSWORD);
        for (int i = 0; i < outlets.size(); i++) {
            Coordinate place = outlets.get(i).store().profile().point();
            send(
                    "GEOADD",
                    "stores",
                    String.valueOf(place.longitude()),
                    String.valueOf(place.latitude()),
                    String.valueOf(i));
        }
    }

    @Override
    int[] nearest(RankingRequest request, int limit) throws IOException {
        Coordinate place = request.destination();
        return send(
                        "GEOSEARCH",
                        "stores",
                        "FROMLONLAT",
                        String.valueOf(place.longitude()),
                        String.valueOf(place.latitude()),
                        "BYRADIUS",
                        String.valueOf(NationwideStores.LONGEST_REACH_METRES),
                        "m",
                        "ASC",
                        "COUNT",
                        String.valueOf(limit))
                .stream()
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    @Override
    public void close() throws IOException {
        socket.close();
        server.destroy();
    }

    private static Socket connected(int port) throws IOException, InterruptedException {
        for (int attempt = 0; ; attempt++) {
            try {
                return new Socket(InetAddress.getLoopbackAddress(), port);
            } catch (IOException notYet) {
                if (attempt == 100) {
                    throw notYet;
                }
                Thread.sleep(50);
            }
        }
    }

    private List<String> send(String... words) throws IOException {
        StringBuilder command = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            command.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        commands.write(command.toString().getBytes(StandardCharsets.US_ASCII));
        commands.flush();
        String reply = line();
        return switch (reply.charAt(0)) {
            case '*' -> {
                List<String> all = new ArrayList<>();
                for (int left = Integer.parseInt(reply.substring(1)); left > 0; left--) {
                    line();
                    all.add(line());
                }
                yield all;
            }
            case '-' -> throw new IOException("Redis answers " + reply);
            default -> List.of(reply);
        };
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = replies.read(); next != '\n'; next = replies.read()) {
            if (next < 0) {
                throw new IOException("Redis has hung up");
            }
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }
}
