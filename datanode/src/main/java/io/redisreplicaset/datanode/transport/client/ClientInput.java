package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import io.redisreplicaset.datanode.command.client.HoldReason;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.engine.limits.PausedUploads;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A client's input on its way from the socket to the engine.
///
/// ```
///   socket --> ReadAhead (disk) --> QueryBuffer (heap) --> RequestRunner
/// ```
/// The [ReadAhead] is used while flow control delays the client, and for an incomplete write if memory is short. Input
/// that stayed in the socket instead would hide the client's close, and take kernel memory. If the [CloseWatch] still
/// cannot rule out a close when an overtaken write is due, that write waits while more is read: see
/// [HoldReason#CLOSE_CHECK].
final class ClientInput implements PausedUploads.Backlog {
    /// How far a client is read ahead once it has waited for [#LONG_WAIT_NANOS].
    private static final int LATE_READ_AHEAD_BYTES = 8 << 20;

    /// A shorter delay of all writers reorders their writes no more than a slow command does on Redis.
    private static final long LONG_WAIT_NANOS = 100_000_000;

    /// A shorter delay of one writer reorders writes no more than an event-loop iteration does on Redis.
    private static final long SHORT_WAIT_NANOS = 10_000_000;

    /// Roughly the time by which earlier input delays a write on Redis too. Since a wait must exceed that, a client
    /// needs fewer close checks the more they have read ahead.
    private static final int REDIS_NANOS_PER_BYTE = 12;

    /// Close checks read further ahead than this, or onto the heap, only with [PausedUploads#mayOverdraw].
    private static final int MAX_CHECK_BYTES = 2 * CloseWatch.MAX_IN_TRANSIT_BYTES;

    /// How far a client is read ahead at once if memory is short: the size of its socket's receive buffer.
    private static final int EARLY_READ_AHEAD_BYTES = 256 * 1024;

    private static final int MAX_PIECES_PER_ITERATION = 16;

    private final ClientSession session;
    private final Sessions sessions;
    private final PausedUploads uploads;
    private final MainEventLoop mainLoop;
    private final RequestParser parser;
    private final QueryBuffer pending;
    private final ReadAhead ahead;
    private final RequestRunner runner;
    private final CloseWatch closeWatch = new CloseWatch();

    private boolean isPaused;

    /// Follows the write that is paused because it is incomplete, if there is one.
    private @Nullable RequestScanner incompleteWrite;

    /// Whether that write has resumed, and not run yet. It then moves to the heap whole, before the next client's does.
    private boolean finishesWrite;

    /// Whether new input goes to `ahead`. [#poll] is called for as long as this is true, or a close may be hidden.
    private boolean isBackedUp;

    private long waitingSinceNanos;

    /// How much may be read while `ahead` drains: half of what has run. The backlog then shrinks, but the client's
    /// sends make progress, and its close comes into view.
    private long drainCreditBytes;

    ClientInput(ClientSession session, Sessions sessions, MainEventLoop mainLoop) {
        this.session = session;
        this.sessions = sessions;
        this.uploads = sessions.uploads();
        this.mainLoop = mainLoop;
        QueryBufferBudget budget = sessions.clients().queryBufferBudget();
        this.parser =
                new RequestParser(SharedBytes.Source.of(sessions.reservations()::allocateArgument, this::pausesUpload));
        this.pending = new QueryBuffer(budget, mainLoop.queryBufferPool(), parser, this::mayBuffer);
        this.ahead = new ReadAhead(uploads::spill, budget, this::mayBuffer);
        this.runner = new RequestRunner(sessions, mainLoop, parser, session::isClosing, this::awaitsRest);
    }

    /// Runs or buffers the bytes of one socket read.
    ///
    /// @return whether no request has run
    boolean receive(Client client, ByteBuf bytes) {
        closeWatch.received(bytes.readableBytes());
        if (incompleteWrite != null) {
            incompleteWrite.scan(bytes);
            uploads.markActive(client);
        }
        if (isBackedUp) {
            drainCreditBytes -= bytes.readableBytes();
            ahead.addLast(bytes, mainLoop.scratch());
            enforceLimits(client);
            return true;
        }
        int count = divert(bytes);
        int unrunBytes = pending.length() + count;
        if (pending.length() == 0 && count <= mainLoop.scratch().length) {
            byte[] scratch = mainLoop.scratch();
            bytes.readBytes(scratch, 0, count);
            int used = waits(client) ? 0 : run(client, scratch, count);
            if (!session.isClosing()) {
                pending.keep(scratch, used, count);
            }
            enforceLimits(client);
        } else {
            append(client, bytes);
        }
        return pending.length() == unrunBytes;
    }

    /// Returns the number of bytes that are left for the query buffer.
    private int divert(ByteBuf bytes) {
        int count = bytes.readableBytes();
        while (parser.isDiverting() && count > 0) {
            count -= pending.divert(bytes, mainLoop.scratch());
        }
        return count;
    }

    void append(Client client, ByteBuf bytes) {
        pending.append(bytes, divert(bytes));
        runPending(client);
    }

    void runPending(Client client) {
        if (pending.length() > 0 && !session.isClosing() && !waits(client)) {
            pending.drop(run(client, pending.bytes(), pending.length()));
        }
        enforceLimits(client);
    }

    private int run(Client client, byte[] buffer, int to) {
        int used = runner.run(client, buffer, to);
        finishesWrite &= used == 0;
        session.endOfBurst(client);
        if (isBackedUp && used > 0) {
            waitingSinceNanos = mainLoop.nanos();
            if (client.replyMode() == Client.ReplyMode.ON) {
                closeWatch.answered(waitingSinceNanos);
            }
        }
        return used;
    }

    /// Whether new requests must be buffered. Pausing reads is not enough: input may already be on its way, and Netty
    /// reads all remaining input on a disconnect.
    private boolean waits(Client client) {
        return client.isBlocked() || isPaused || session.runsLongScript();
    }

    /// Whether all complete requests have run.
    boolean isDone(Client client) {
        return !waits(client) && ahead.isEmpty();
    }

    // ---- Limits

    private boolean pausesUpload(int length) {
        Client client = session.client();
        return client != null && uploads.pauses(client, length, runner.storageOfArgument(client));
    }

    private boolean awaitsRest(Client client, ByteBuf start, boolean isFirst) {
        if (finishesWrite && isFirst) {
            return false;
        }
        RequestScanner scanner = new RequestScanner();
        scanner.scan(start);
        ahead.scanWith(scanner);
        incompleteWrite = scanner;
        boolean waits = uploads.pausesIncomplete(client, () -> readsRest() && !session.hasReadClose());
        incompleteWrite = waits ? scanner : null;
        return waits;
    }

    private boolean readsRest() {
        return incompleteWrite != null && incompleteWrite.awaitsMore() && ahead.takesMore(LATE_READ_AHEAD_BYTES);
    }

    void setPaused(Client client, boolean value) {
        isPaused = value;
        if (!isPaused) {
            finishesWrite |= incompleteWrite != null;
            incompleteWrite = null;
            runPending(client);
            runAhead(client);
        }
    }

    private boolean mayBuffer(long size, boolean isSmall) {
        Client client = session.client();
        QueryBufferBudget budget = sessions.clients().queryBufferBudget();
        boolean isUnauthenticated = client != null && !client.isAuthenticated();
        if ((isSmall ? budget.hasForSmall(size) : budget.has(size))
                && (!isUnauthenticated || budget.hasForUnauthenticated(size))) {
            return true;
        }
        if (client != null && !session.isClosing() && !client.isClosing()) {
            sessions.limitReport().closed(client, pending.length() + size);
            if (client.heldBytes() == 0 && !waits(client)) {
                session.sendError(
                        ErrorReply.noMemory("the rest of this request").text());
                session.context().flush();
            }
        }
        session.close();
        return false;
    }

    private void enforceLimits(Client client) {
        if (session.isClosing()) {
            return;
        }
        pending.countArguments();
        // This node delays a client's requests while its earlier replies are pending. The backlog is not the client's
        // fault, so allow extra bytes beyond `client-query-buffer-limit`.
        int excusedBytes = client.waitsForReplies() ? Connection.MAX_BYTES_AHEAD : 0;
        if (pending.receivedBytes() - excusedBytes
                > sessions.settings().getLong(Directives.CLIENT_QUERY_BUFFER_BYTES)) {
            sessions.stats().queryLimitDisconnections++;
            sessions.log("Closing client that reached max query buffer length: id=" + client.id() + " addr="
                    + session.remoteAddress());
            session.close();
        } else if (isBackedUp || isPaused || (isSlowed(client) && isQueryBufferFull())) {
            backUp(client);
        } else if (client.isBlocked() && pending.length() > Connection.MAX_BYTES_AHEAD) {
            session.readMore(false, StopReason.SENT_AHEAD);
        }
    }

    /// A wait for output does not count: it ends when the query buffer is full. A wait for the AOF or a replica
    /// counts only if memory is short, because it delays all writers alike, and the disk may be its cause.
    private boolean isSlowed(Client client) {
        HoldReason reason = client.holdReason();
        return isPaused
                || (reason != null
                        && reason.isFlowControl()
                        && reason != HoldReason.OUTPUT
                        && (reason.release() == HoldReason.Release.INDIVIDUALLY || uploads.isCrowded()));
    }

    private boolean isQueryBufferFull() {
        return pending.length() > uploads.maxBytesAhead() || uploads.isCrowded();
    }

    // ---- Reading ahead

    private void backUp(Client client) {
        if (!isBackedUp) {
            isBackedUp = true;
            waitingSinceNanos = mainLoop.nanos();
            uploads.add(this);
        }
        boolean canLeaveHeap = parser.parsedBytes() == 0
                && pending.length() > 0
                && pending.length() <= BufferMemory.CHUNK_BYTES
                && pending.bytes().length >= PausedUploads.MIN_BYTES;
        if (canLeaveHeap
                && isSlowed(client)
                && uploads.isCrowded()
                && ahead.addFirst(pending.bytes(), pending.length())) {
            pending.drop(pending.length());
        }
        limitReading(client);
    }

    private void limitReading(Client client) {
        boolean isWaiting = isBackedUp && isSlowed(client);
        if (isWaiting) {
            suspectCloseAfter(SHORT_WAIT_NANOS);
        }
        drainCreditBytes = isWaiting ? 0 : Math.min(drainCreditBytes, isDue() ? Connection.MAX_BYTES_AHEAD : 0);
        session.readMore(!isBackedUp || (isWaiting ? readsAhead(client) : drainCreditBytes > 0), StopReason.BACKED_UP);
    }

    private boolean readsAhead(Client client) {
        if (client.holdReason() == HoldReason.CLOSE_CHECK) {
            return ahead.takesMore(MAX_CHECK_BYTES) || uploads.mayOverdraw(this, CloseWatch.MAX_IN_TRANSIT_BYTES);
        }
        if (readsRest()) {
            return true;
        }
        int earlyBytes = uploads.isCrowded() ? EARLY_READ_AHEAD_BYTES : 0;
        return ahead.takesMore(
                mainLoop.nanos() - waitingSinceNanos >= LONG_WAIT_NANOS ? LATE_READ_AHEAD_BYTES : earlyBytes);
    }

    @Override
    public boolean isDue() {
        Client client = session.client();
        return isBackedUp
                && client != null
                && !session.isClosing()
                && !client.isClosing()
                && !isSlowed(client)
                && !(waits(client) && pending.length() > Connection.MAX_BYTES_AHEAD);
    }

    @Override
    public boolean poll() {
        Client client = session.client();
        if (client == null) {
            return false;
        }
        closeWatch.endOfIteration(mainLoop.nanos());
        runAhead(client);
        if (ahead.isEmpty() && isDue()) {
            isBackedUp = false;
            session.markUnflushed();
        }
        if (ahead.takesMore(MAX_CHECK_BYTES) || !(isSlowed(client) || isDue())) {
            uploads.endOverdraft(this);
        }
        limitReading(client);
        if (!isBackedUp && !waits(client) && pending.length() == 0 && session.isReadingOn()) {
            client.endWaitIfSending();
        }
        return isBackedUp || closeWatch.mayHideClose();
    }

    private void runAhead(Client client) {
        for (int i = 0; (i < MAX_PIECES_PER_ITERATION || finishesWrite) && !ahead.isEmpty() && isDue(); i++) {
            ByteBuf piece = ahead.removeFirst();
            // If the disk refuses input, only freed heap earns credit.
            drainCreditBytes += (ahead.heapBytes() == 0 ? piece.readableBytes() : ReadAhead.heapBytesOf(piece)) / 2;
            append(client, piece);
            piece.release();
        }
    }

    // ---- Watching for a hidden close

    /// Must be called when reading from the socket stops or goes on.
    void readingChanged(boolean isOn) {
        suspectCloseAfter(LONG_WAIT_NANOS);
        closeWatch.reads(isOn, mainLoop.nanos());
        if (isOn) {
            uploads.add(this);
        }
    }

    boolean isBackedUp() {
        return isBackedUp;
    }

    /// See [Connection#mayHideClose].
    boolean mayHideClose() {
        suspectCloseAfter(LONG_WAIT_NANOS);
        return closeWatch.mayHideClose();
    }

    private void suspectCloseAfter(long waitNanos) {
        closeWatch.suspectAfter(waitNanos + ahead.bytes() * REDIS_NANOS_PER_BYTE, mainLoop.nanos());
    }

    // ---- The buffered input

    /// See [QueryBuffer#asReceived].
    @Nullable
    ByteBuf asReceived() {
        return pending.asReceived();
    }

    /// Removes the input that follows [#asReceived]. The caller must release it.
    List<ByteBuf> takeReadAhead() {
        return ahead.removeAll();
    }

    void clear() {
        pending.clear();
        ahead.removeAll().forEach(ByteBuf::release);
    }

    int residentBytes() {
        return pending.receivedBytes() + ahead.heapBytes();
    }

    int parsedBytes() {
        return parser.parsedBytes();
    }

    int freeBytes() {
        return pending.bytes().length - pending.length() + parser.unfilledOffHeapBytes();
    }
}
