package io.redisreplicaset.datanode.transport.listener;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.engine.member.BusyResponder;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.transport.IoThreads;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.SharedReadBuffer;
import io.redisreplicaset.datanode.transport.TransportKind;
import io.redisreplicaset.datanode.transport.client.ClientSession;
import io.redisreplicaset.datanode.transport.client.ClientSocket;
import io.redisreplicaset.datanode.transport.client.IoThreadBridge;
import io.redisreplicaset.datanode.transport.client.SessionHandoff;
import io.redisreplicaset.datanode.transport.proxy.MasterPort;
import io.redisreplicaset.datanode.transport.proxy.ProxiedClient;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.SocketOptions;
import io.redisreplicaset.datanode.transport.standby.ConnectionSorter;
import io.redisreplicaset.datanode.transport.standby.StandbyLoop;
import io.redisreplicaset.datanode.transport.tls.TlsDetectionHandler;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The sockets that clients connect to: `bind`, `port`, `tls-port`, `replicaset-master-port`,
/// `replicaset-external-port`, `replicaset-sentinel-port`, `unixsocket`.
public final class Listeners {
    /// Connections accepted per event-loop iteration. The epoll transport's default is one.
    private static final int ACCEPTS_PER_ITERATION = 128;

    /// Linux's socket option 26 at level `IPPROTO_IPV6`.
    private static final ChannelOption<Integer> IPV6_V6ONLY = new IntegerUnixChannelOption("IPV6_V6ONLY", 41, 26);

    /// An address and port to listen on.
    ///
    /// @param port the directive that configures this port
    private record Endpoint(BindAddress address, int number, Directive<Long> port) {}

    /// Thrown if a port cannot be bound.
    private static final class PortRefused extends IOException {
        private static final long serialVersionUID = 1;

        private final int number;

        PortRefused(int number, String message, @Nullable IOException cause) {
            super(message, cause);
            this.number = number;
        }
    }

    private final Sessions sessions;
    private final MainEventLoop mainLoop;
    private final Optional<MasterPort> masterPort;
    private final @Nullable IoThreads ioThreads;
    private final @Nullable StandbyLoop standby;
    private final Map<Endpoint, Channel> channels = new HashMap<>();
    private @Nullable Channel unixChannel;
    private @Nullable Path unixSocket;

    /// @param masterPort routes clients of `replicaset-master-port` to the master; empty on a standalone node
    /// @param responder answers heartbeats and the operator while the main thread is busy; empty on a standalone
    ///     node
    public Listeners(
            Sessions sessions,
            MainEventLoop mainLoop,
            Optional<MasterPort> masterPort,
            Optional<BusyResponder> responder) {
        this.sessions = sessions;
        this.mainLoop = mainLoop;
        this.masterPort = masterPort;
        // As in Redis, `io-threads` includes the main thread.
        int others = (int) sessions.settings().getLong(Directives.IO_THREADS) - 1;
        this.ioThreads = others > 0 ? new IoThreads(others, mainLoop.kind()) : null;
        boolean hasStandby = responder.isPresent() && mainLoop.kind().canMoveConnections();
        this.standby = hasStandby ? new StandbyLoop(mainLoop, responder.get(), this::newSession) : null;
        if (responder.isPresent() && !hasStandby) {
            sessions.log("With this transport heartbeats are not answered during a long command, except in a script");
        }
    }

    /// Binds all configured addresses.
    ///
    /// @throws IOException a required address can't be bound; the message names it
    public void open(Settings settings) throws IOException {
        try {
            updateBindings(settings);
        } catch (PortRefused refused) {
            // Log the bind failure in Redis's exact words. Tools such as Redis's test suite look for them, and then
            // retry with another port.
            sessions.log(String.valueOf(refused.getMessage()));
            sessions.log("Failed listening on port " + refused.number + " (TCP), aborting.");
            throw refused;
        }
        String path = settings.get(Directives.UNIX_SOCKET);
        if (!path.isEmpty()) {
            bindUnix(Path.of(path), (int) settings.getLong(Directives.UNIX_SOCKET_PERMISSIONS));
            changeGroup(Path.of(path), settings.get(Directives.UNIX_SOCKET_GROUP));
        }
    }

    /// Applies changed `bind` and port settings. Unchanged listeners and existing connections stay open.
    ///
    /// @throws ConfigException an address or port can't be bound
    public void rebind(Settings settings, String refusal) throws ConfigException {
        if (masterPort.isPresent()) {
            throw new ConfigException("a replica set member can't change its address at runtime");
        }
        if (mainLoop.kind() == TransportKind.NIO) {
            throw new ConfigException("the NIO transport can't change listening addresses at runtime");
        }
        try {
            updateBindings(settings);
        } catch (IOException refused) {
            sessions.log(String.valueOf(refused.getMessage()));
            throw new ConfigException(refusal);
        }
    }

    private void updateBindings(Settings settings) throws IOException {
        List<BindAddress> addresses = BindAddress.of(settings.get(Directives.BIND));
        // Close obsolete listeners first: `*` cannot be bound while a specific address holds the same port.
        channels.entrySet().removeIf(each -> {
            Endpoint endpoint = each.getKey();
            boolean isWanted =
                    addresses.contains(endpoint.address) && endpoint.number == settings.getLong(endpoint.port);
            if (!isWanted) {
                ChannelActions.close(each.getValue());
            }
            return !isWanted;
        });
        Optional<TlsDetectionHandler.Plain> ofSet = switch (ReplicaSetTlsMode.of(settings)) {
            case NO -> Optional.empty();
            case ALLOWED, PREFERRED -> Optional.of(TlsDetectionHandler.Plain.SERVED);
            case REQUIRED -> Optional.of(TlsDetectionHandler.Plain.REFUSED);
        };
        bindAll(settings, Directives.PORT, () -> standby == null ? bootstrap(ofSet) : memberBootstrap(standby, ofSet));
        bindAll(settings, Directives.TLS_PORT, () -> bootstrap(Optional.of(TlsDetectionHandler.Plain.CLOSED)));
        if (masterPort.isPresent()) {
            MasterPort proxyPort = masterPort.get();
            bindAll(
                    settings,
                    Directives.REPLICASET_MASTER_PORT,
                    () -> masterBootstrap(() -> new ProxiedClient(proxyPort, sessions), ofSet));
            bindAll(
                    settings,
                    Directives.REPLICASET_EXTERNAL_PORT,
                    () -> masterBootstrap(() -> ProxiedClient.external(proxyPort, sessions), ofSet));
            bindAll(settings, Directives.REPLICASET_SENTINEL_PORT, () -> bootstrap(ofSet));
        }
    }

    /// Binds one port on all `bind` addresses. Port 0 or an empty address list disables it.
    private void bindAll(Settings settings, Directive<Long> port, Supplier<ServerBootstrap> bootstrap)
            throws IOException {
        int number = (int) settings.getLong(port);
        List<BindAddress> addresses = number == 0 ? List.of() : BindAddress.of(settings.get(Directives.BIND));
        boolean hasOne = addresses.isEmpty();
        for (BindAddress address : addresses) {
            Endpoint endpoint = new Endpoint(address, number, port);
            hasOne |= channels.containsKey(endpoint) || bind(endpoint, bootstrap.get());
        }
        if (!hasOne) {
            throw new PortRefused(number, "None of the bind addresses is available on port " + number, null);
        }
    }

    private boolean bind(Endpoint endpoint, ServerBootstrap bootstrap) throws IOException {
        BindAddress address = endpoint.address;
        try {
            if (address.isIpv6Only()) {
                if (mainLoop.kind() == TransportKind.NIO) {
                    throw new IOException("the NIO transport can't listen on IPv6 only; use * or a specific address");
                }
                bootstrap.option(IPV6_V6ONLY, 1);
            }
            channels.put(
                    endpoint,
                    listen(bootstrap.channelFactory(mainLoop.kind()::server), address.resolve(endpoint.number)));
            return true;
        } catch (IOException failed) {
            if (address.isOptional()) {
                return false;
            }
            throw new PortRefused(
                    endpoint.number,
                    "Could not create server TCP listening socket " + address.host() + ":" + endpoint.number
                            + ": bind: " + PlainReason.of(failed),
                    failed);
        }
    }

    private void bindUnix(Path path, int permissions) throws IOException {
        Files.deleteIfExists(path);
        SocketAddress address = mainLoop.kind() == TransportKind.NIO
                ? UnixDomainSocketAddress.of(path)
                : new DomainSocketAddress(path.toFile());
        unixChannel = listen(bootstrap(Optional.empty()).channelFactory(mainLoop.kind()::unixServer), address);
        unixSocket = path;
        if (permissions > 0) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(symbolic(permissions)));
        }
    }

    private static void changeGroup(Path socket, String group) throws IOException {
        if (group.isEmpty()) {
            return;
        }
        UserPrincipalLookupService names = socket.getFileSystem().getUserPrincipalLookupService();
        try {
            Files.setAttribute(socket, "posix:group", names.lookupPrincipalByGroupName(group));
        } catch (IOException refused) {
            throw new IOException(
                    "unixsocketgroup: expected a group that this user belongs to, got '" + group + "'", refused);
        }
    }

    /// Converts `unixsocketperm` digits to symbolic permissions, such as 750 to `rwxr-x---`.
    private static String symbolic(int decimalDigits) {
        StringBuilder text = new StringBuilder();
        for (int digit : new int[] {decimalDigits / 100, decimalDigits / 10 % 10, decimalDigits % 10}) {
            text.append((digit & 4) != 0 ? 'r' : '-')
                    .append((digit & 2) != 0 ? 'w' : '-')
                    .append((digit & 1) != 0 ? 'x' : '-');
        }
        return text.toString();
    }

    /// Builds the Netty server bootstrap for a port that serves clients directly.
    ///
    /// @param tls for a TLS port, whether to serve or reject clients that connect without TLS; empty for a
    ///     plaintext port
    private ServerBootstrap bootstrap(Optional<TlsDetectionHandler.Plain> tls) {
        return bootstrap(this::newSession, tls);
    }

    private ClientSession newSession() {
        return new ClientSession(sessions, mainLoop, new SessionHandoff(sessions, masterPort));
    }

    /// Creates the listener for the data port of a node in a replica set. A separate thread accepts connections, so
    /// that the operator can connect while the main thread is busy. Each connection is then assigned to an event
    /// loop.
    private ServerBootstrap memberBootstrap(StandbyLoop loop, Optional<TlsDetectionHandler.Plain> tls) {
        return listener()
                .group(loop.eventLoop())
                .childHandler(new ChannelInboundHandlerAdapter())
                .handler(loop.acceptor(accepted -> {
                    EventLoop home = ioThreads == null
                            ? mainLoop.eventLoop()
                            : ioThreads.loops().next();
                    accepted.config()
                            .setAllocator(PooledByteBufAllocator.DEFAULT)
                            .setRecvByteBufAllocator(
                                    ioThreads == null ? mainLoop.readBuffer() : ioThreads.readBufferOf(home));
                    accepted.pipeline()
                            .addLast(initializer(
                                    tls,
                                    channel -> channel.pipeline()
                                            .addLast(new ConnectionSorter(loop, home, this::attach))));
                    return home;
                }));
    }

    /// Creates the listener for a port of the master. Auto-read stays off until it is known whether the client
    /// is served locally or proxied to the master.
    private ServerBootstrap masterBootstrap(
            Supplier<ChannelInboundHandler> client, Optional<TlsDetectionHandler.Plain> tls) {
        return bootstrap(client, tls).childOption(ChannelOption.AUTO_READ, false);
    }

    private ServerBootstrap bootstrap(
            Supplier<ChannelInboundHandler> session, Optional<TlsDetectionHandler.Plain> tls) {
        return listener()
                .group(mainLoop.eventLoop(), ioThreads == null ? mainLoop.eventLoop() : ioThreads.loops())
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, new SharedReadBuffer(MainEventLoop.READ_BYTES))
                .childHandler(initializer(tls, channel -> attach(channel, session.get())));
    }

    private ServerBootstrap listener() {
        return new ServerBootstrap()
                .option(ChannelOption.SO_BACKLOG, (int) sessions.settings().getLong(Directives.TCP_BACKLOG))
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new ServerChannelRecvByteBufAllocator()
                                .respectMaybeMoreData(false)
                                .maxMessagesPerRead(ACCEPTS_PER_ITERATION));
    }

    /// Sets up accepted connections: socket options and, if enabled, TLS detection.
    ///
    /// @param finish appends the pipeline's last handler
    private ChannelInitializer<Channel> initializer(Optional<TlsDetectionHandler.Plain> tls, Consumer<Channel> finish) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                prepare(channel, sessions, mainLoop.encryption(), tls);
                finish.accept(channel);
            }
        };
    }

    static void prepare(Channel channel, Sessions sessions, TlsPolicy policy, Optional<TlsDetectionHandler.Plain> tls) {
        SocketOptions.tune(channel, sessions.settings());
        ClientSocket.install(channel, sessions.pressure().sockets());
        // Keep the connection open when the client shuts down its output, so that the session can answer the requests
        // already received before closing.
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        if (tls.isPresent()) {
            channel.pipeline().addLast(new TlsDetectionHandler(policy.handshakes(), tls.get()));
        }
    }

    private void attach(Channel channel, ChannelInboundHandler session) {
        if (ioThreads == null) {
            channel.pipeline().addLast(session);
        } else {
            channel.config().setRecvByteBufAllocator(ioThreads.readBufferOf(channel.eventLoop()));
            channel.pipeline().addLast(new IoThreadBridge(mainLoop, session));
        }
    }

    /// Opens a listening socket. On the main event loop this completes immediately, so it is safe inside a command
    /// such as CONFIG SET. It waits only if another thread owns the socket.
    private Channel listen(ServerBootstrap bootstrap, SocketAddress address) throws IOException {
        ChannelFuture step =
                bootstrap.option(ChannelOption.AUTO_READ, false).register().awaitUninterruptibly();
        Channel channel = step.channel();
        if (step.isSuccess()) {
            step = channel.bind(address).awaitUninterruptibly();
        }
        if (!step.isSuccess()) {
            ChannelActions.close(channel);
            Throwable cause = step.cause();
            throw cause instanceof IOException io ? io : new IOException(cause);
        }
        // Netty has only queued the task that installs its handler for new connections. Queue the start of accepting
        // behind that task.
        mainLoop.eventLoop().execute(() -> channel.config().setAutoRead(true));
        return channel;
    }

    /// Closes the listening sockets.
    public void close() {
        channels.values().forEach(ChannelActions::close);
        if (standby != null) {
            standby.flush();
        }
        channels.clear();
        Channel local = unixChannel;
        if (local != null) {
            ChannelActions.close(local);
        }
        Path path = unixSocket;
        if (path != null) {
            try {
                Files.deleteIfExists(path);
            } catch (IOException deleteFailure) {
                sessions.log("Could not remove " + path + ": " + PlainReason.of(deleteFailure));
            }
        }
    }

    /// Flushes the remaining replies after the main event loop has stopped.
    public void flush() {
        if (ioThreads != null) {
            ioThreads.flush();
        }
        if (standby != null) {
            standby.flush();
        }
    }
}
