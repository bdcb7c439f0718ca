package io.yike.cli.engine;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/// A connection to a Redis server or a Sentinel, for commands whose replies have no line breaks.
public final class RedisConnection implements Closeable {

    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    private final Socket socket;
    private final BufferedReader replies;

    private RedisConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    /// Connects without logging in.
    ///
    /// @param address the server, as `host:port`
    /// @param timeout the longest wait for each reply
    public static RedisConnection open(String address, boolean tls, Duration timeout) throws IOException {
        int colon = address.lastIndexOf(':');
        var socket = tls ? tlsSocket() : new Socket();
        try {
            socket.connect(
                    new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                    CONNECT_TIMEOUT_MILLIS);
            socket.setSoTimeout((int) timeout.toMillis());
            return new RedisConnection(socket);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            socket.close();
            throw new IOException("no server accepts connections", e);
        }
    }

    /// Authenticates with the server, unless the password is empty.
    public void logIn(String user, String password) throws IOException {
        if (!password.isEmpty()) {
            var _ = user.isEmpty() ? call("AUTH", password) : call("AUTH", user, password);
        }
    }

    /// Sends a command and returns the values of the reply, with nested arrays flattened. A null reply gives an
    /// empty list.
    ///
    /// @throws IOException if the connection fails or the reply is an error
    public List<String> call(String... command) throws IOException {
        var request = new StringBuilder("*" + command.length + "\r\n");
        for (String part : command) {
            request.append("$").append(part.getBytes(StandardCharsets.UTF_8).length);
            request.append("\r\n").append(part).append("\r\n");
        }
        socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.UTF_8));
        var values = new ArrayList<String>();
        for (int missing = 1; missing > 0; missing--) {
            String line = readLine();
            if (line.matches("[+:].*")) {
                values.add(line.substring(1));
            } else if (line.matches("\\*\\d{1,9}")) {
                missing += Integer.parseInt(line.substring(1));
            } else if (line.matches("\\$\\d+")) {
                values.add(readLine());
            } else if (!line.matches("[*$]-1")) {
                throw new IOException(line.replaceFirst("^-", ""));
            }
        }
        return values;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private String readLine() throws IOException {
        String line = replies.readLine();
        if (line == null) {
            throw new IOException("the connection was closed");
        }
        return line;
    }

    private static Socket tlsSocket() throws IOException {
        var socket = (SSLSocket) SSLSocketFactory.getDefault().createSocket();
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }
}
