package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.slots.ShardLink;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.LatencyAllowance;
import io.redisreplicaset.datanode.server.process.SystemClock;
import io.redisreplicaset.datanode.transport.link.ShardChannel;
import io.redisreplicaset.datanode.transport.socket.HostResolver;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class OutgoingConnectionTest {
    @Test
    void a_dns_lookup_that_hangs_fails_the_connection() {
        CompletableFuture<InetAddress> answer = new CompletableFuture<>();
        try {
            assertThat(failureWith(new HostResolver(_ -> answer.join(), Duration.ofMillis(1))))
                    .contains("can't connect to kv.invalid:1: the DNS lookup of kv.invalid timed out");
        } finally {
            answer.complete(InetAddress.getLoopbackAddress());
        }
    }

    @Test
    void an_unknown_host_fails_the_connection() {
        UnknownHostException unknown = new UnknownHostException();
        HostResolver.Lookup lookup = _ -> {
            throw unknown;
        };

        assertThat(failureWith(new HostResolver(lookup, Duration.ofHours(1))))
                .contains("can't connect to kv.invalid:1: " + PlainReason.of(unknown) + " kv.invalid");
    }

    private static Optional<String> failureWith(HostResolver resolver) {
        TlsPolicy tls = new TlsPolicy(new Settings(), (_, _) -> {});
        MainEventLoop loop = new MainEventLoop(TransportKind.NIO, new SystemClock(), tls, resolver);
        try {
            InternalPassword password = new InternalPassword("secret", new SecureRandom());
            ShardLink link = ShardChannel.connector(loop, LatencyAllowance.NONE, password)
                    .open("kv.invalid", 1);
            for (int i = 0; i < 20 && link.failure().isEmpty(); i++) {
                loop.eventLoop().run(Duration.ofSeconds(1).toNanos());
            }
            return link.failure();
        } finally {
            loop.close();
        }
    }
}
