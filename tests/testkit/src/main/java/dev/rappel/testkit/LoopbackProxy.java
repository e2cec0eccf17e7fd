package dev.rappel.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP proxy on 127.0.0.1 that requires Basic credentials, and tunnels only to ports of that address. */
public final class LoopbackProxy implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final ServerSocket listener = new ServerSocket(0, 0, LOOPBACK);
    private final List<String> tunnels = new CopyOnWriteArrayList<>();
    private final String authorization;

    /** @param credentials {@code USER:PASSWORD} */
    public LoopbackProxy(String credentials) throws IOException {
        authorization = "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Thread.ofPlatform().daemon().start(() -> serve(client));
                }
            } catch (IOException _) {
                // The proxy was closed.
            }
        });
    }

    /** Returns {@code 127.0.0.1:PORT}. */
    public String authority() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Returns the {@code HOST:PORT} of each tunnel so far. */
    public List<String> tunnels() {
        return List.copyOf(tunnels);
    }

    private void serve(Socket client) {
        try (client) {
            String head = readHead(client.getInputStream());
            if (!head.contains(": " + authorization + "\r\n")) {
                reply(client, "407 Proxy Authentication Required\r\nProxy-Authenticate: Basic\r\nContent-Length: 0");
                return;
            }
            String target = head.split(" ", 3)[1];
            tunnels.add(target);
            try (Socket server = new Socket(LOOPBACK, Integer.parseInt(target.substring(target.indexOf(':') + 1)))) {
                reply(client, "200 Connection established");
                Thread.ofPlatform().daemon().start(() -> copy(client, server));
                copy(server, client);
            }
        } catch (IOException _) {
            // The client sees the closed connection.
        }
    }

    private static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("incomplete request");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void reply(Socket client, String response) throws IOException {
        client.getOutputStream().write(("HTTP/1.1 " + response + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException _) {
            // One side has closed the tunnel.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
