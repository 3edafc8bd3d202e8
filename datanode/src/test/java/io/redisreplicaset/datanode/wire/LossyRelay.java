package io.redisreplicaset.datanode.wire;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

/// A relay in front of one data node that can lose connections silently, like a network partition.
///
/// A connection that existed during a partition never carries a byte again and is never closed: the worst case of TCP's
/// retransmission backoff. Since the login between nodes is bound to the address, the relay answers it itself and logs
/// in to the node by password.
final class LossyRelay implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /// `AUTH user step argument` as an array of four bulk strings.
    private static final int LOGIN_COMMAND_LINES = 9;

    private final ServerSocket listener = new ServerSocket(0, 64, LOOPBACK);
    private final InternalPassword password = new InternalPassword(NodeProcess.SET_PASSWORD, new Random(1));
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final int nodePort;

    /// Counts the beginnings and ends of partitions: odd during one.
    private volatile int generation;

    LossyRelay(int nodePort) throws IOException {
        this.nodePort = nodePort;
        inBackground(this::accept);
    }

    String port() {
        return Integer.toString(listener.getLocalPort());
    }

    synchronized void partition() {
        generation = generation | 1;
    }

    synchronized void heal() {
        generation = generation + generation % 2;
    }

    private void accept() throws IOException {
        while (true) {
            Socket caller = listener.accept();
            sockets.add(caller);
            int openedIn = generation;
            if (openedIn % 2 == 0) {
                inBackground(() -> relay(caller, openedIn));
            }
        }
    }

    private void relay(Socket caller, int openedIn) throws IOException {
        String nonce = lastOfLines(caller, LOGIN_COMMAND_LINES);
        sendLine(
                caller,
                "+"
                        + password.challenge(InternalUser.NODE, "127.0.0.1:" + port(), nonce)
                                .reply());
        String _ = lastOfLines(caller, LOGIN_COMMAND_LINES);
        Socket node = new Socket(LOOPBACK, nodePort);
        sockets.add(node);
        // The node's reply to this AUTH is forwarded as the reply to the caller's challenge response.
        sendLine(node, "AUTH replicaset:node " + NodeProcess.NODE_PASSWORD);
        inBackground(() -> copy(node, caller, openedIn));
        copy(caller, node, openedIn);
    }

    private void copy(Socket from, Socket to, int openedIn) throws IOException {
        InputStream in = from.getInputStream();
        byte[] buffer = new byte[8192];
        for (int count = in.read(buffer); generation == openedIn; count = in.read(buffer)) {
            if (count < 0) {
                to.close();
                return;
            }
            to.getOutputStream().write(buffer, 0, count);
        }
    }

    private static String lastOfLines(Socket socket, int lines) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int left = lines; left > 0; ) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new EOFException();
            }
            text.append((char) next);
            // A heartbeat connection starts with an empty line.
            left -= next == '\n' && !text.toString().isBlank() ? 1 : 0;
        }
        return text.toString().lines().toList().getLast();
    }

    private static void sendLine(Socket socket, String line) throws IOException {
        socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private interface SocketWork {
        void run() throws IOException;
    }

    private static void inBackground(SocketWork work) {
        Thread.ofVirtual().start(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // One side has closed the connection, or the test is over.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
