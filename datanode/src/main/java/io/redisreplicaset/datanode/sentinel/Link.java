package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// A connection that reconnects automatically and matches replies to pending requests.
final class Link {
    static final Consumer<RespValue> IGNORE_REPLY = _ -> {};
    private static final long NONE = 0;

    /// Receives the link's connection events and unsolicited messages.
    interface Listener {
        void opened();

        void lost();

        /// Called for a message that arrives while no request is pending.
        void pushed(RespValue value);
    }

    /// The credentials and command names that the remote instance requires.
    ///
    /// @param login the arguments of AUTH, if any
    /// @param renamed maps a command to its name on the remote instance
    record Settings(Supplier<List<String>> login, UnaryOperator<String> renamed) {}

    private final SentinelContext self;
    private final Address address;
    private final Settings settings;
    private final String purpose;
    private final Listener listener;
    private final Deque<Consumer<RespValue>> waiting = new ArrayDeque<>();
    private long connection = NONE;
    private long triedAt = SentinelContext.NEVER;
    private boolean isOpen;
    private String ownIp = "";

    /// @param purpose the suffix of the connection's name in CLIENT LIST
    Link(SentinelContext self, Address address, Settings settings, String purpose, Listener listener) {
        this.self = self;
        this.address = address;
        this.settings = settings;
        this.purpose = purpose;
        this.listener = listener;
    }

    /// Starts connecting if there is no connection and an attempt is due.
    ///
    /// @param pauseMillis the minimum interval between connection attempts
    void keepOpen(long pauseMillis) {
        if (connection != NONE || self.since(triedAt) < pauseMillis) {
            return;
        }
        triedAt = self.now;
        self.names.refresh(address);
        Address target = self.names.resolved(address);
        if (target.isNumeric()) {
            connection = self.newNumber();
            self.linksByConnection.put(connection, this);
            self.emit(new SentinelEffect.Connect(connection, target));
        }
    }

    void connected(String localIp) {
        isOpen = true;
        ownIp = localIp;
        List<String> login = settings.login().get();
        if (!login.isEmpty()) {
            // Ignore the reply to AUTH: a wrong password makes later commands fail anyway, and the server may no longer
            // require one.
            send(IGNORE_REPLY, "AUTH", login.toArray(String[]::new));
        }
        send(IGNORE_REPLY, "CLIENT", "SETNAME", "sentinel-" + self.id.substring(0, 8) + "-" + purpose);
        listener.opened();
    }

    /// Sends a command. The link must be open. If it is lost, `onReply` is never called.
    void send(Consumer<RespValue> onReply, String command, String... arguments) {
        List<String> words = new ArrayList<>(arguments.length + 1);
        words.add(settings.renamed().apply(command));
        Collections.addAll(words, arguments);
        waiting.addLast(onReply);
        self.emit(new SentinelEffect.Send(connection, words));
    }

    void received(RespValue value) {
        Consumer<RespValue> first = waiting.pollFirst();
        if (first == null) {
            listener.pushed(value);
        } else {
            first.accept(value);
        }
    }

    void close() {
        if (connection != NONE) {
            self.emit(new SentinelEffect.Disconnect(connection));
            disconnected();
        }
    }

    /// Closes a silent link, which may be half-open, unless it was opened only recently.
    void closeIfOld() {
        if (self.since(triedAt) > self.millis(SentinelTimer.MIN_LINK_RECONNECT_PERIOD)) {
            close();
        }
    }

    void disconnected() {
        self.linksByConnection.remove(connection);
        connection = NONE;
        isOpen = false;
        waiting.clear();
        listener.lost();
    }

    boolean isOpen() {
        return isOpen;
    }

    /// The connection id, which changes on every reconnect.
    long connection() {
        return connection;
    }

    int openRequests() {
        return waiting.size();
    }

    /// The local IP address of the connection.
    String ownIp() {
        return ownIp;
    }
}
