package io.redisreplicaset.operator.sim.engine;

import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// A listening port on a [SimNetwork]. Like the kernel, it completes handshakes while its process is frozen.
final class SimServerChannel extends AbstractServerChannel implements SimTransport.Descriptor {
    private final SimTransport transport;
    private final ChannelConfig config = new SimTransport.Config(this);
    private final Queue<SimChannel> backlog = new ArrayDeque<>();
    private @Nullable InetSocketAddress address;
    private boolean isOpen = true;

    SimServerChannel(SimTransport transport) {
        this.transport = transport;
    }

    @Override
    protected void doBind(SocketAddress local) {
        address = (InetSocketAddress) local;
        transport.add(this);
        transport.network().listen(address, socket -> {
            backlog.add(new SimChannel(transport, socket));
            transport.wake(this);
        });
    }

    @Override
    public boolean poll() {
        if (backlog.isEmpty() || !config.isAutoRead()) {
            return false;
        }
        pipeline().fireChannelRead(backlog.remove()).fireChannelReadComplete();
        return true;
    }

    @Override
    public void abort(boolean isPowerCut) {
        if (address != null) {
            transport.network().stopListening(address);
            address = null;
        }
    }

    @Override
    protected void doClose() {
        isOpen = false;
        abort(false);
        transport.remove(this);
    }

    @Override
    protected void doBeginRead() {
        transport.markReady(this);
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return address;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public boolean isActive() {
        return isOpen && address != null;
    }
}
