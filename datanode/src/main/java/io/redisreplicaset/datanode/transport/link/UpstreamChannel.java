package io.redisreplicaset.datanode.transport.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.util.NetUtil;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.OutgoingConnection;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import io.redisreplicaset.datanode.transport.socket.ReadSwitch;
import io.redisreplicaset.datanode.transport.socket.SocketOptions;
import java.time.Duration;
import java.util.function.Consumer;

/// A replica's connection to its upstream. It transfers bytes without parsing them.
class UpstreamChannel extends OutgoingConnection implements UpstreamConnection, MainEventLoop.Unflushed {
    private final Settings settings;
    private final Listener listener;
    private final ReadSwitch readSwitch = new ReadSwitch();
    private ConnectionAddresses addresses = new ConnectionAddresses("?:0", "?:0", false);
    private boolean isUnflushed;

    UpstreamChannel(MainEventLoop mainLoop, Settings settings, Listener listener) {
        super(mainLoop);
        this.settings = settings;
        this.listener = listener;
    }

    /// Connects in a separate task, so that no callback, not even an immediate failure, runs before this returns.
    ///
    /// @param connect starts connecting with the given timeout
    final void open(Consumer<Duration> connect) {
        mainLoop.tasks().execute(() -> {
            String source = settings.get(Directives.BIND_SOURCE_ADDRESS);
            if (!source.isEmpty() && !NetUtil.isValidIpV4Address(source) && !NetUtil.isValidIpV6Address(source)) {
                close("bind-source-addr '" + source + "' is not an IP address");
            } else if (!isClosed()) {
                connect.accept(Duration.ofSeconds(settings.getLong(Directives.REPL_TIMEOUT_SECONDS)));
            }
        });
    }

    @Override
    protected void configure(Bootstrap bootstrap) {
        SocketOptions.bindToSourceAddress(bootstrap, settings);
    }

    @Override
    protected void onOpen() {
        SocketOptions.tune(channel(), settings);
        addresses = ConnectionAddresses.of(channel());
        listener.opened();
    }

    @Override
    protected void onBytes(ByteBuf bytes) {
        // The received bytes always fit into `scratch`, because one socket read is limited to that array's size.
        byte[] scratch = mainLoop.scratch();
        int count = bytes.readableBytes();
        bytes.readBytes(scratch, 0, count);
        listener.received(scratch, 0, count);
    }

    @Override
    protected void onClosed(String why) {
        if (wasOpened()) {
            listener.closed();
        } else {
            listener.failed(why);
        }
    }

    @Override
    public void close() {
        disconnect();
    }

    @Override
    public void closeAfterFlush() {
        if (isOpen()) {
            ChannelActions.closeAfterWrites(channel().pipeline().context(this));
        }
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
        if (!isOpen() || length == 0) {
            return;
        }
        write(bytes, offset, length);
        if (!isUnflushed) {
            isUnflushed = true;
            mainLoop.flushLater(this);
        }
    }

    @Override
    public void flush() {
        isUnflushed = false;
        if (isOpen()) {
            channel().flush();
        }
    }

    @Override
    public void readMore(boolean enabled, StopReason why) {
        if (isOpen()) {
            readSwitch.setReading(channel(), enabled, why);
        }
    }

    /// Does nothing, because replicated commands never block.
    @Override
    public void resume() {}

    @Override
    public long pendingBytes() {
        ChannelOutboundBuffer buffer = isOpen() ? channel().unsafe().outboundBuffer() : null;
        return buffer == null ? 0 : buffer.totalPendingWriteBytes();
    }

    @Override
    public String remoteAddress() {
        return addresses.remote();
    }

    @Override
    public String localAddress() {
        return addresses.local();
    }

    @Override
    public boolean isLoopback() {
        return addresses.isLoopback();
    }

    @Override
    public int descriptor() {
        return isOpen() ? ConnectionAddresses.descriptor(channel()) : 0;
    }
}
