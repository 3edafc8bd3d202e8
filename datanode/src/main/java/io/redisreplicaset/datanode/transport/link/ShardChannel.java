package io.redisreplicaset.datanode.transport.link;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.engine.slots.ShardLink;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.LatencyAllowance;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.MemberConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/// A [ShardLink] over a socket. It uses TLS if replication does.
public final class ShardChannel extends MemberConnection implements ShardLink {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final String address;
    private final RespWriter unsent = new RespWriter();
    private final Deque<Integer> unansweredSizes = new ArrayDeque<>();
    private long unansweredBytes;
    private Optional<String> failure = Optional.empty();

    private ShardChannel(MainEventLoop loop, Timeouts timeouts, InternalPassword password, String address) {
        super(loop, timeouts, password::callShard);
        this.address = address;
    }

    public static ShardLink.Connector connector(
            MainEventLoop loop, LatencyAllowance latency, InternalPassword password) {
        Duration connect = latency.extend(CONNECT_TIMEOUT, LatencyAllowance.CONNECT_ROUND_TRIPS);
        Timeouts timeouts = new Timeouts(connect, REPLY_TIMEOUT, REPLY_TIMEOUT, CHECK_INTERVAL);
        return (host, port) -> {
            ShardChannel link = new ShardChannel(loop, timeouts, password, host + ":" + port);
            link.connect(host, port);
            return link;
        };
    }

    @Override
    public void send(byte[]... arguments) {
        if (isClosed()) {
            return;
        }
        expectReply();
        int before = unsent.length();
        // Growing in steps would double the buffer of a large PUBLISH.
        long argumentBytes =
                Arrays.stream(arguments).mapToLong(each -> each.length).sum();
        unsent.reserve(RespWriter.maxRequestBytes(arguments.length, argumentBytes));
        unsent.request(arguments);
        unansweredSizes.addLast(unsent.length() - before);
        unansweredBytes += unsent.length() - before;
        if (isLoggedIn()) {
            flushUnsent();
        }
    }

    private void flushUnsent() {
        write(unsent);
        if (unsent.length() > SharedBytes.MIN_BYTES) {
            unsent.clear(); // releases the buffer of a large PUBLISH
        }
        unsent.truncate(0);
        channel().flush();
    }

    @Override
    public long unansweredBytes() {
        return unansweredBytes;
    }

    @Override
    public Optional<String> failure() {
        return failure;
    }

    @Override
    protected String loginFailureCauses() {
        return "it has no routing map yet, " + super.loginFailureCauses();
    }

    @Override
    protected void onLoggedIn() {
        flushUnsent();
    }

    @Override
    protected void onReply(RespValue reply) {
        unansweredBytes -= unansweredSizes.removeFirst();
    }

    @Override
    protected void onClosed(String why) {
        failure = Optional.of(wasOpened() ? why : "can't connect to " + address + ": " + why);
    }
}
