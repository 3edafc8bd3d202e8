package io.redisreplicaset.datanode.transport.socket;

import io.netty.util.NetUtil;
import io.redisreplicaset.datanode.linux.PlainReason;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Resolves hostnames without blocking the main thread. Each lookup runs on its own thread, since DNS may take seconds.
public record HostResolver(Lookup lookup, Duration timeout) {
    /// The timeout leaves the system's resolver time to retry, which it does after 5 seconds.
    public static final HostResolver SYSTEM = new HostResolver(InetAddress::getByName, Duration.ofSeconds(10));

    /// A blocking DNS lookup.
    public interface Lookup {
        InetAddress addressOf(String host) throws UnknownHostException;
    }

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
    public void resolve(
            String host, int port, Executor mainThread, Consumer<InetSocketAddress> resolved, Consumer<String> failed) {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        if (literal != null) {
            resolved.accept(ofLiteral(literal, port));
            return;
        }
        CompletableFuture<InetSocketAddress> answer = new CompletableFuture<>();
        Thread.ofVirtual().name("resolve-" + host).start(() -> {
            try {
                answer.complete(new InetSocketAddress(lookup.addressOf(host), port));
            } catch (UnknownHostException unknown) {
                answer.completeExceptionally(unknown);
            }
        });
        var _ = answer.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((address, failure) -> mainThread.execute(() -> {
                    switch (failure) {
                        case null -> resolved.accept(address);
                        case TimeoutException _ -> failed.accept("the DNS lookup of " + host + " timed out");
                        default -> failed.accept(PlainReason.of(failure) + " " + host);
                    }
                }));
    }

    private static InetSocketAddress ofLiteral(byte[] literal, int port) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(literal), port);
        } catch (UnknownHostException wrongLength) {
            throw new IllegalStateException(wrongLength);
        }
    }
}
