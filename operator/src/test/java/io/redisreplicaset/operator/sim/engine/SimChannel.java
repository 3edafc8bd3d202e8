package io.redisreplicaset.operator.sim.engine;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A Netty channel on a [SimSocket]. It raises the same pipeline events as Netty's own socket channels.
final class SimChannel extends AbstractChannel implements DuplexChannel, SimTransport.Descriptor {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    private final SimTransport transport;
    private final SocketConfig config = new SocketConfig();
    private @Nullable SimSocket socket;
    private @Nullable ChannelPromise connecting;
    private boolean isOpen = true;
    private boolean isConnected;
    private boolean isReadRequested;
    private boolean isInputShutdown;
    private boolean isOutputShutdown;

    /// Creates an unconnected channel.
    SimChannel(SimTransport transport) {
        super(null);
        this.transport = transport;
    }

    SimChannel(SimTransport transport, SimSocket accepted) {
        this(transport);
        attach(accepted);
        isConnected = true;
    }

    private void attach(SimSocket opened) {
        socket = opened;
        opened.onEvent(() -> transport.wake(this));
        transport.add(this);
    }

    private SimSocket socket() {
        return Objects.requireNonNull(socket);
    }

    @Override
    public boolean poll() {
        if (!isRegistered()) {
            return false;
        }
        if (connecting != null) {
            return finishConnect(connecting);
        }
        ChannelOutboundBuffer output = unsafe().outboundBuffer();
        boolean canWrite = output != null && !output.isEmpty() && socket().writableBytes() > 0;
        if (canWrite) {
            ((SocketUnsafe) unsafe()).resumeWriting();
        }
        return (isOpen && receive()) || canWrite;
    }

    private boolean finishConnect(ChannelPromise promise) {
        if (socket().isEstablished()) {
            connecting = null;
            isConnected = true;
            promise.trySuccess();
            pipeline().fireChannelActive();
        } else if (socket().isReset()) {
            failConnect(new ConnectException("Connection refused"));
        }
        return connecting == null;
    }

    private void failConnect(IOException cause) {
        ChannelPromise promise = connecting;
        if (promise != null) {
            connecting = null;
            promise.tryFailure(cause);
            unsafe().close(voidPromise());
        }
    }

    private boolean receive() {
        boolean isReading = !isInputShutdown && (isReadRequested || config.isAutoRead());
        if (isReading && socket().hasInput()) {
            isReadRequested = false;
            ByteBuf buffer = ((SocketUnsafe) unsafe()).newReadBuffer();
            buffer.writeBytes(socket().read(buffer.writableBytes()));
            pipeline().fireChannelRead(buffer).fireChannelReadComplete();
        } else if (socket().isReset()) {
            pipeline().fireExceptionCaught(new IOException("Connection reset by peer"));
            unsafe().close(voidPromise());
        } else if (isReading && socket().isAtEof()) {
            isInputShutdown = true;
            if (config.allowsHalfClosure) {
                pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            } else {
                unsafe().close(voidPromise());
            }
        } else {
            return false;
        }
        return true;
    }

    @Override
    protected void doBeginRead() {
        isReadRequested = true;
        transport.markReady(this);
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer output) {
        while (!transport.isAborted() && output.current() instanceof ByteBuf buffer) {
            byte[] bytes = new byte[Math.min(buffer.readableBytes(), socket().writableBytes())];
            if (bytes.length > 0) {
                buffer.readBytes(bytes);
                socket().write(bytes);
                output.progress(bytes.length);
            }
            if (buffer.isReadable()) {
                return;
            }
            output.remove();
        }
    }

    @Override
    public void abort(boolean isPowerCut) {
        if (isPowerCut) {
            socket().vanish();
        } else {
            socket().close();
        }
    }

    @Override
    protected void doClose() {
        isOpen = false;
        transport.remove(this);
        if (socket != null) {
            socket.close();
        }
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doShutdownOutput() {
        isOutputShutdown = true;
        if (!transport.isAborted()) {
            socket().shutdownOutput();
        }
    }

    @Override
    public ChannelFuture shutdownOutput() {
        return shutdownOutput(newPromise());
    }

    @Override
    public ChannelFuture shutdownOutput(ChannelPromise promise) {
        ((SocketUnsafe) unsafe()).shutdownOutput(promise);
        return promise;
    }

    @Override
    public ChannelFuture shutdownInput() {
        return shutdownInput(newPromise());
    }

    @Override
    public ChannelFuture shutdownInput(ChannelPromise promise) {
        isInputShutdown = true;
        return promise.setSuccess();
    }

    @Override
    public ChannelFuture shutdown() {
        return shutdown(newPromise());
    }

    @Override
    public ChannelFuture shutdown(ChannelPromise promise) {
        isInputShutdown = true;
        return shutdownOutput(promise);
    }

    @Override
    public boolean isInputShutdown() {
        return isInputShutdown;
    }

    @Override
    public boolean isOutputShutdown() {
        return isOutputShutdown;
    }

    @Override
    public boolean isShutdown() {
        return isInputShutdown && isOutputShutdown;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public boolean isActive() {
        return isOpen && isConnected;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return socket == null ? null : socket.local();
    }

    @Override
    protected @Nullable SocketAddress remoteAddress0() {
        return socket == null ? null : socket.remote();
    }

    @Override
    protected void doBind(SocketAddress local) {
        throw new UnsupportedOperationException("bind-source-addr is not simulated");
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new SocketUnsafe();
    }

    private final class SocketUnsafe extends AbstractUnsafe {
        @Override
        public void connect(SocketAddress remote, @Nullable SocketAddress local, ChannelPromise promise) {
            connecting = promise;
            try {
                attach(transport.connect((InetSocketAddress) remote));
            } catch (IOException refused) {
                failConnect(refused);
                return;
            }
            Runnable timeout = () -> failConnect(new ConnectTimeoutException("connection timed out"));
            Future<?> _ = eventLoop().schedule(timeout, config.getConnectTimeoutMillis(), TimeUnit.MILLISECONDS);
        }

        void resumeWriting() {
            flush0();
        }

        ByteBuf newReadBuffer() {
            return recvBufAllocHandle().allocate(alloc());
        }
    }

    private final class SocketConfig extends SimTransport.Config {
        boolean allowsHalfClosure;

        SocketConfig() {
            super(SimChannel.this);
        }

        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
            if (option.equals(ChannelOption.ALLOW_HALF_CLOSURE)) {
                allowsHalfClosure = (Boolean) value;
            }
            return super.setOption(option, value);
        }

        @Override
        protected void autoReadCleared() {
            isReadRequested = false;
        }
    }
}
