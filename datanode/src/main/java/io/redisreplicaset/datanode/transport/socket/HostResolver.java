package io.redisreplicaset.datanode.transport.socket;

import io.netty.util.NetUtil;
import io.redisreplicaset.datanode.failure.PlainReason;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Resolves hostnames without blocking the main thread. Each lookup runs on its own thread, since DNS may take seconds.
public final class HostResolver {
    private HostResolver() {}

    /// Shortens the JVM's DNS cache from 30 seconds (10 for failures), during which a server with a new address would
    /// appear down. Must be called before the first lookup.
    public static void keepAnswersForOneSecond() {
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }

    /// Resolves a host, and passes the address to `resolved`. An IP literal is passed immediately.
    ///
    /// @param mainThread runs the callbacks
    /// @param failed receives the error message
    public static void resolve(
            String host, int port, Executor mainThread, Consumer<InetSocketAddress> resolved, Consumer<String> failed) {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        if (literal != null) {
            resolved.accept(ofLiteral(literal, port));
            return;
        }
        Thread.ofVirtual().name("resolve-" + host).start(() -> {
            try {
                InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
                mainThread.execute(() -> resolved.accept(address));
            } catch (UnknownHostException unknown) {
                mainThread.execute(() -> failed.accept(PlainReason.of(unknown) + " " + host));
            }
        });
    }

    private static InetSocketAddress ofLiteral(byte[] literal, int port) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(literal), port);
        } catch (UnknownHostException wrongLength) {
            throw new IllegalStateException(wrongLength);
        }
    }
}
