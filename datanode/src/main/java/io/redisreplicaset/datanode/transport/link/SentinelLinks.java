package io.redisreplicaset.datanode.transport.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.NetUtil;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.sentinel.Address;
import io.redisreplicaset.datanode.sentinel.ArrivingReplies;
import io.redisreplicaset.datanode.sentinel.SentinelMachine;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.OutgoingConnection;
import io.redisreplicaset.datanode.transport.socket.SocketOptions;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// A Sentinel's connections to Redis servers and to other Sentinels. `SentinelMachine` assigns each connection a
/// numeric id.
public final class SentinelLinks {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /// A connection is closed when its unsent output exceeds this size. This guards against a peer that keeps
    /// replying but never reads.
    private static final int MAX_UNSENT_BYTES = 1024 * 1024;

    private final MainEventLoop mainLoop;
    private final Settings settings;
    private final Supplier<SentinelMachine> machine;
    private final Map<Long, Session> sessions = new HashMap<>();
    private final ArrivingReplies replies = new ArrivingReplies();

    /// @param machine returns the Sentinel state machine after setting its clock to the current time; called for
    ///     each network event
    public SentinelLinks(MainEventLoop mainLoop, Settings settings, Supplier<SentinelMachine> machine) {
        this.mainLoop = mainLoop;
        this.settings = settings;
        this.machine = machine;
    }

    public void resolve(String host) {
        mainLoop.resolver()
                .resolve(
                        host,
                        0,
                        mainLoop.tasks(),
                        found -> machine.get().resolved(host, Optional.of(NetUtil.toAddressString(found.getAddress()))),
                        _ -> machine.get().resolved(host, Optional.empty()));
    }

    public void connect(long connection, Address to) {
        Session session = new Session(connection);
        sessions.put(connection, session);
        session.connect(to.host(), to.port(), CONNECT_TIMEOUT);
    }

    /// Queues a request, which is flushed at the end of the event-loop iteration.
    public void send(long connection, List<String> words) {
        Session session = sessions.get(connection);
        if (session != null) {
            session.send(words);
        }
    }

    public void disconnect(long connection) {
        Session session = sessions.get(connection);
        if (session != null) {
            session.close("no longer needed");
        }
    }

    private final class Session extends OutgoingConnection {
        private final long connection;

        Session(long connection) {
            super(SentinelLinks.this.mainLoop);
            this.connection = connection;
        }

        @Override
        protected void configure(Bootstrap bootstrap) {
            SocketOptions.bindToSourceAddress(bootstrap, settings);
        }

        void send(List<String> words) {
            if (channel().bytesBeforeWritable() > MAX_UNSENT_BYTES) {
                close("too much unsent output");
            } else {
                write(words);
                mainLoop.flushLater(channel()::flush);
            }
        }

        @Override
        protected void onOpen() {
            if (channel().localAddress() instanceof InetSocketAddress local) {
                machine.get().connected(connection, NetUtil.toAddressString(local.getAddress()));
            } else {
                disconnect();
            }
        }

        @Override
        protected void onBytes(ByteBuf bytes) {
            for (RespValue reply : replies.read(connection, ByteBufUtil.getBytes(bytes))) {
                machine.get().received(connection, reply);
            }
        }

        @Override
        protected void onClosed(String why) {
            replies.forget(connection);
            sessions.remove(connection);
            machine.get().disconnected(connection);
        }
    }
}
