package io.redisreplicaset.datanode.transport.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.redisreplicaset.datanode.engine.member.Heartbeats;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.Ancestry;
import io.redisreplicaset.datanode.membership.Ballot;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.MemberConnection;
import io.redisreplicaset.datanode.transport.standby.ConnectionSorter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One heartbeat connection to a peer. Sends heartbeats, and reports each reply with the time its request was sent.
///
/// A connection without replies is replaced. After a partition or a power-off it would otherwise stay half-open until
/// TCP's next retransmission, which backs off to two minutes.
final class PeerLink {
    private static final int READ_BYTES = 2048;

    /// The limit of unanswered heartbeats. A stalled peer gets no more until it replies.
    private static final int MAX_UNANSWERED = 32;

    private static final int ANSWER_FIELDS = 6;
    private static final int COMMITTED_EPOCH_FIELD = 8;
    private static final int SAVED_SLOTS_FIELD = 9;
    private static final int BALLOT_FIELD = 10;
    private static final int ANCESTRY_FIELD = 11;
    private static final int TYPES_FIELD = ANCESTRY_FIELD + 1;

    private final PeerAddress address;
    private final MainEventLoop mainLoop;
    private final Heartbeats.Listener listener;
    private final InternalPassword password;
    private final MemberConnection.Timeouts timeouts;
    private @Nullable Attempt attempt;

    PeerLink(
            PeerAddress address,
            MainEventLoop mainLoop,
            Heartbeats.Listener listener,
            InternalPassword password,
            MemberConnection.Timeouts timeouts) {
        this.address = address;
        this.mainLoop = mainLoop;
        this.listener = listener;
        this.password = password;
        this.timeouts = timeouts;
    }

    PeerAddress address() {
        return address;
    }

    /// Sends a heartbeat, or starts connecting if there is no connection.
    void beat(long nowNanos) {
        if (attempt == null) {
            attempt = new Attempt();
            attempt.connect(address.host(), address.port());
        } else {
            attempt.beat(nowNanos);
        }
    }

    void close() {
        if (attempt != null) {
            attempt.abandon();
        }
    }

    private final class Attempt extends MemberConnection {
        private final Deque<Long> askedAtNanos = new ArrayDeque<>();

        Attempt() {
            super(PeerLink.this.mainLoop, timeouts, password::call);
        }

        void beat(long nowNanos) {
            checkDeadline(nowNanos);
            if (isOpen() && isLoggedIn() && askedAtNanos.size() < MAX_UNANSWERED) {
                writeHeartbeat(nowNanos);
                channel().flush();
            }
        }

        private void writeHeartbeat(long nowNanos) {
            askedAtNanos.addLast(nowNanos);
            List<String> request = new ArrayList<>(List.of("REPLICASET", "HEARTBEAT"));
            request.addAll(listener.requestArguments());
            expectReply();
            write(request);
        }

        @Override
        protected void configure(Bootstrap bootstrap) {
            bootstrap.option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(READ_BYTES));
        }

        @Override
        protected void onOpen() {
            write(Unpooled.wrappedBuffer(Ascii.bytes(ConnectionSorter.HEARTBEAT_PREFACE)));
            super.onOpen();
        }

        @Override
        protected void onPeerVerified() {
            writeHeartbeat(mainLoop.nanos());
        }

        @Override
        protected void onReply(RespValue reply) {
            if (reply instanceof RespValue.Sequence(List<RespValue> fields) && fields.size() >= ANSWER_FIELDS) {
                listener.answered(address.name(), askedAtNanos.removeFirst(), answer(fields));
            } else {
                close("the reply is not a heartbeat");
            }
        }

        @Override
        protected void onClosed(String why) {
            attempt = null;
            listener.disconnected(address.name());
        }

        private static HeartbeatAnswer answer(List<RespValue> fields) {
            var answer = new HeartbeatAnswer(
                    fields.get(0).asText(),
                    fields.get(1).asText(),
                    asLong(fields.get(2)),
                    fields.get(3).asText(),
                    asLong(fields.get(4)),
                    asLong(fields.get(5)),
                    longOrZero(fields, ANSWER_FIELDS),
                    longOrZero(fields, ANSWER_FIELDS + 1));
            return fields.size() > COMMITTED_EPOCH_FIELD
                    ? answer.withCommittedEpoch(asLong(fields.get(COMMITTED_EPOCH_FIELD)))
                            .withSavedSlots(longOrZero(fields, SAVED_SLOTS_FIELD))
                            .withBallot(Ballot.parse(textOrEmpty(fields, BALLOT_FIELD)))
                            .withAncestry(Ancestry.parse(textOrEmpty(fields, ANCESTRY_FIELD)))
                            .withTypes(Capabilities.parse(textOrEmpty(fields, TYPES_FIELD)))
                    : answer;
        }

        private static String textOrEmpty(List<RespValue> fields, int index) {
            return index < fields.size() ? fields.get(index).asText() : "";
        }

        /// Reads an integer field that older releases omit, defaulting to 0.
        private static long longOrZero(List<RespValue> fields, int index) {
            return index < fields.size() ? asLong(fields.get(index)) : 0;
        }

        private static long asLong(RespValue value) {
            if (value instanceof RespValue.Int(long number)) {
                return number;
            }
            throw new RespProtocolException("heartbeat: expected an integer, got '" + value.asText() + "'");
        }
    }
}
