package io.yike.benchmarks.orders;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Places orders at a fixed rate whatever the responses are, and never retries. It writes HTTP to plain sockets:
/// the JDK's client needs more CPU per request than the gateway needs to refuse it, on the same cores.
record FixedRateLoad(URI gateway, String token, String order) {

    /// Each connection sends one request per interval.
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final int TIMEOUT_MILLIS = 30_000;

    record Response(int status, boolean hasRetryAfter, Duration took) {}

    List<Response> place(double perSecond, Duration time) throws IOException, InterruptedException {
        int connections = (int) Math.ceil(perSecond * INTERVAL.toSeconds());
        long start = System.nanoTime();
        List<Callable<List<Response>>> senders = new ArrayList<>();
        for (int index = 0; index < connections; index++) {
            long first = start + INTERVAL.toNanos() * index / connections;
            senders.add(() -> send(first, start + time.toNanos()));
        }
        return runAll(senders);
    }

    /// Places as many orders as the platform accepts. Each client waits for its response, and pauses after a refusal.
    void placeInTurn(int clients, Duration time) throws IOException, InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        Callable<List<Response>> client = () -> sendInTurn(end);
        for (Response response : runAll(Collections.nCopies(clients, client))) {
            if (response.status() != 201 && response.status() != 503) {
                throw new IOException("an order got the status " + response.status());
            }
        }
    }

    private List<Response> sendInTurn(long end) throws IOException, InterruptedException {
        List<Response> responses = new ArrayList<>();
        try (var socket = new Socket(gateway.getHost(), gateway.getPort())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            var in = new BufferedInputStream(socket.getInputStream());
            for (long now = System.nanoTime(); now - end < 0; now = System.nanoTime()) {
                socket.getOutputStream().write(request());
                responses.add(response(in, now));
                if (responses.getLast().hasRetryAfter()) {
                    Thread.sleep(Duration.ofNanos(Math.min(INTERVAL.toNanos(), end - System.nanoTime())));
                }
            }
        }
        return responses;
    }

    private static List<Response> runAll(List<Callable<List<Response>>> senders)
            throws IOException, InterruptedException {
        List<Response> responses = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<List<Response>> sent : threads.invokeAll(senders)) {
                responses.addAll(sent.get());
            }
        } catch (ExecutionException failed) {
            throw new IOException("a request got no response: " + failed.getCause(), failed);
        }
        return responses;
    }

    private List<Response> send(long first, long end) throws IOException, InterruptedException {
        List<Response> responses = new ArrayList<>();
        Thread.sleep(Duration.ofNanos(first - System.nanoTime()));
        try (var socket = new Socket(gateway.getHost(), gateway.getPort())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            var in = new BufferedInputStream(socket.getInputStream());
            for (long due = first; due - end < 0; due += INTERVAL.toNanos()) {
                Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
                socket.getOutputStream().write(request());
                responses.add(response(in, due));
            }
        }
        return responses;
    }

    private byte[] request() {
        return ("POST /v1/orders HTTP/1.1\r\nHost: " + gateway.getAuthority()
                        + "\r\nAuthorization: Bearer " + token
                        + "\r\nIdempotency-Key: " + UUID.randomUUID()
                        + "\r\nContent-Type: application/json\r\nContent-Length: "
                        + order.getBytes(StandardCharsets.UTF_8).length
                        + "\r\n\r\n" + order)
                .getBytes(StandardCharsets.UTF_8);
    }

    /// Reads one response. Its latency counts from when the request was due, so it includes any wait for the
    /// previous response.
    private static Response response(InputStream in, long due) throws IOException {
        int status = Integer.parseInt(line(in).substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length()));
        boolean hasRetryAfter = false;
        boolean isChunked = false;
        long length = 0;
        for (String header = line(in); !header.isEmpty(); header = line(in)) {
            String lower = header.toLowerCase(Locale.ROOT);
            hasRetryAfter |= lower.startsWith("retry-after:");
            isChunked |= lower.startsWith("transfer-encoding:");
            if (lower.startsWith("content-length:")) {
                length = Long.parseLong(lower.substring(lower.indexOf(':') + 1).strip());
            }
        }
        in.skipNBytes(length);
        while (isChunked) {
            long size = Long.parseLong(line(in), 16);
            in.skipNBytes(size + "\r\n".length());
            isChunked = size > 0;
        }
        return new Response(status, hasRetryAfter, Duration.ofNanos(System.nanoTime() - due));
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the gateway closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
