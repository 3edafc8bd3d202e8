package io.redisreplicaset.datanode.transport;

import io.netty.util.NetUtil;
import io.redisreplicaset.datanode.failure.PlainReason;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Turns a host into an address without ever letting the owner wait: a name is asked for on a thread of its own, since
/// a name server may take seconds to answer.
final class HostResolver {
    private HostResolver() {}

    /// The JVM would keep an address for 30 seconds, and the lack of one for 10: a server that comes back elsewhere
    /// would be taken for dead meanwhile. To be called before the process looks up its first name.
    static void keepAnswersForOneSecond() {
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }

    /// @param owner where the callbacks run
    /// @param failed gets a sentence
    static void resolve(
            String host, int port, Executor owner, Consumer<InetSocketAddress> resolved, Consumer<String> failed) {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        if (literal != null) {
            resolved.accept(ofLiteral(literal, port));
            return;
        }
        Thread.ofVirtual().name("resolve-" + host).start(() -> {
            try {
                InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
                owner.execute(() -> resolved.accept(address));
            } catch (UnknownHostException unknown) {
                owner.execute(() -> failed.accept(PlainReason.of(unknown) + " " + host));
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
