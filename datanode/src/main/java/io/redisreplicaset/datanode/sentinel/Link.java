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

/// A connection that is opened again whenever it is lost, and who waits for which reply on it.
final class Link {
    static final Consumer<RespValue> UNHEEDED = _ -> {};
    private static final long NONE = 0;

    /// What a link is for.
    interface User {
        void opened();

        void lost();

        /// Something came that nobody waits for.
        void pushed(RespValue value);
    }

    /// How the other side wants to be spoken to.
    ///
    /// @param login the arguments of AUTH, if any
    /// @param renamed the name that a command has there
    record Manners(Supplier<List<String>> login, UnaryOperator<String> renamed) {}

    private final Self self;
    private final Address address;
    private final Manners manners;
    private final String purpose;
    private final User user;
    private final Deque<Consumer<RespValue>> waiting = new ArrayDeque<>();
    private long connection = NONE;
    private long triedAt = Self.NEVER;
    private boolean isOpen;
    private String ownIp = "";

    /// @param purpose the end of the connection's name in CLIENT LIST
    Link(Self self, Address address, Manners manners, String purpose, User user) {
        this.self = self;
        this.address = address;
        this.manners = manners;
        this.purpose = purpose;
        this.user = user;
    }

    /// @param pauseMillis between two attempts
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
        List<String> login = manners.login().get();
        if (!login.isEmpty()) {
            // A wrong password shows in the replies that follow, and a server may have ceased to want one.
            send(UNHEEDED, "AUTH", login.toArray(String[]::new));
        }
        send(UNHEEDED, "CLIENT", "SETNAME", "sentinel-" + self.id.substring(0, 8) + "-" + purpose);
        user.opened();
    }

    /// For a link that is open. Where the link is lost, the reply never comes.
    void send(Consumer<RespValue> onReply, String command, String... arguments) {
        List<String> words = new ArrayList<>(arguments.length + 1);
        words.add(manners.renamed().apply(command));
        Collections.addAll(words, arguments);
        waiting.addLast(onReply);
        self.emit(new SentinelEffect.Send(connection, words));
    }

    void received(RespValue value) {
        Consumer<RespValue> first = waiting.pollFirst();
        if (first == null) {
            user.pushed(value);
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

    /// For a link that has fallen silent: the other side may be gone without a word. A young link gets its time.
    void closeIfOld() {
        if (self.since(triedAt) > self.millis(Period.MIN_LINK_RECONNECT_PERIOD)) {
            close();
        }
    }

    void disconnected() {
        self.linksByConnection.remove(connection);
        connection = NONE;
        isOpen = false;
        waiting.clear();
        user.lost();
    }

    boolean isOpen() {
        return isOpen;
    }

    /// Differs each time that the link is opened.
    long connection() {
        return connection;
    }

    int openRequests() {
        return waiting.size();
    }

    /// This Sentinel's end of the connection.
    String ownIp() {
        return ownIp;
    }
}
