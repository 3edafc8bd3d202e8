package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.resp.LookAheadParser;
import io.redisreplicaset.datanode.resp.PrefetchHook;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.resp.RespLimits;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Parses the commands of one AOF file from blocks of any size, and tracks where a torn tail can be truncated.
///
/// ```
///   [ SET ][ INCR ][ commit record ][ SET ][ MULTI ][ SET ][ IN
///                                   ^      ^
///                      last commit ends    last complete command ends
/// ```
public final class CommandReader {
    private static final int MAX_COMMAND_BYTES = Integer.MAX_VALUE - (1 << 20);

    /// The extra capacity added when the buffer grows for a large argument.
    private static final int SPARE_BYTES = 256 * 1024;

    private final RequestParser parser;
    private final LookAheadParser requests;
    private final AofCommitReader commitReader = new AofCommitReader();
    private final long fileBytes;
    private final long maxCommandBytes;

    private byte[] buffer = new byte[0];

    private int at;
    private int end;

    private long offset;

    /// How many bytes of the current command are not in `buffer`, because large arguments are stored off-heap.
    private long divertedBytes;

    /// Looks for one of the AOF's own checksum lines inside a large argument. Finding one means that the argument's
    /// declared length is corrupt. Null unless the current command has a large argument.
    private @Nullable AofCommitSearch divertedSearch;

    private long completeOffset;
    private long committedOffset;
    private @Nullable AofCommitRecord commitRecord;
    private @Nullable AofCommitRecord openingRecord;
    private boolean isInTransaction;
    private boolean hasUncommitted;

    /// @param offset the file offset of the first byte that will be fed
    /// @param fileBytes input beyond this file length is ignored
    /// @param maxCommandBytes the heap limit for one command
    public CommandReader(
            long offset, long fileBytes, long maxCommandBytes, SharedBytes.Source largeArguments, PrefetchHook hook) {
        this.parser = new RequestParser(largeArguments);
        this.requests = new LookAheadParser(parser, hook);
        this.offset = offset;
        this.completeOffset = offset;
        this.committedOffset = offset;
        this.fileBytes = fileBytes;
        this.maxCommandBytes = Math.min(MAX_COMMAND_BYTES, maxCommandBytes);
        parser.limits(MAX_COMMAND_BYTES, true);
    }

    /// Supplies the next block. Call it after [#next] has returned null.
    public void feed(byte[] block) throws AofFormatException {
        requests.endBatch();
        int kept = end - at;
        int usable = Math.clamp(fileBytes - offset - kept - divertedBytes, 0, block.length);
        int diverted = parser.divert(block, 0, usable);
        if (diverted > 0) {
            searchDiverted(block, diverted);
        }
        divertedBytes += diverted;
        int count = usable - diverted;
        byte[] target = kept + count > buffer.length ? new byte[grownFor(kept, count)] : buffer;
        if (at > 0 || target.length > buffer.length) {
            System.arraycopy(buffer, at, target, 0, kept);
        }
        System.arraycopy(block, diverted, target, kept, count);
        buffer = target;
        at = 0;
        end = kept + count;
    }

    private int grownFor(int kept, int count) throws AofFormatException {
        long needed = Math.min(fileBytes - offset, kept + Math.max(count, parser.bytesMissing(kept)));
        if (needed > maxCommandBytes) {
            throw new AofFormatException(
                    offset,
                    "a command of at most " + maxCommandBytes + " bytes at this memory limit",
                    needed + " or more");
        }
        long withSpare = Math.min(maxCommandBytes, needed + Math.max(SPARE_BYTES, kept / 4));
        return (int) Math.min(fileBytes - offset, withSpare);
    }

    /// Returns the next command, valid until the next call; null if more input is needed.
    public @Nullable Request next() throws AofFormatException {
        while (at < end && buffer[at] == '#') {
            if (!readAnnotation()) {
                return null;
            }
        }
        Request request = at == end ? null : readCommand();
        if (request == null) {
            return null;
        }
        if (request.count() == 0 || !request.isCanonical()) {
            throw new AofFormatException(offset, "a command with a name, whose lines end with CR LF", "other bytes");
        }
        isInTransaction = isInTransaction ? !request.is(0, "exec") : request.is(0, "multi");
        hasUncommitted |= !isInTransaction;
        if (!request.hasOffHeap()) {
            commitReader.command(buffer, at, requests.consumed());
        } else if (!request.isTruncated()) {
            request.writeWireBytes(commitReader::command);
        }
        offset += divertedBytes;
        divertedBytes = 0;
        divertedSearch = null;
        pass(requests.consumed());
        return request;
    }

    private @Nullable Request readCommand() throws AofFormatException {
        if (buffer[at] != '*') {
            throw new AofFormatException(
                    offset, "'*' or '#'", "0x" + HexFormat.of().toHexDigits(buffer[at]));
        }
        try {
            return requests.next(buffer, at, end);
        } catch (RespProtocolException broken) {
            throw new AofFormatException(
                    offset + divertedBytes + parser.parsedBytes(),
                    "a command",
                    "a protocol error (" + broken.getMessage() + ")");
        }
    }

    private boolean readAnnotation() throws AofFormatException {
        int lineEnd = at;
        while (lineEnd < end && buffer[lineEnd] != '\n') {
            lineEnd++;
        }
        if (lineEnd - at > RespLimits.MAX_LINE_BYTES) {
            throw new AofFormatException(offset, "a newline after the annotation", lineEnd - at + " bytes without one");
        }
        if (lineEnd == end) {
            return false;
        }
        AofCommitRecord found = commitReader.annotation(buffer, at, lineEnd + 1 - at, offset);
        pass(lineEnd + 1 - at);
        if (found != null) {
            if (commitRecord == null && !hasUncommitted) {
                openingRecord = found;
            }
            commitRecord = found;
            committedOffset = offset;
            hasUncommitted = false;
        }
        return true;
    }

    private void pass(int bytes) {
        at += bytes;
        offset += bytes;
        if (!isInTransaction) {
            completeOffset = offset;
        }
    }

    /// Signals the end of the file.
    ///
    /// @throws AofFormatException if the last command is incomplete but contains one of the AOF's checksum lines.
    ///     The file is then not truncated: a corrupt length has made the command swallow later data
    public void endOfBytes() throws AofFormatException {
        if (!commitReader.writeEndsAfter(fileBytes) && hasCommitInIncompleteCommand()) {
            throw new AofFormatException(offset, "a complete command", "a checksum line inside the command");
        }
    }

    /// Looks for one of the AOF's own checksum lines inside a large argument, which would mean that the argument's
    /// declared length is corrupt. Each block is searched on arrival, because the argument may be too large to
    /// keep.
    private void searchDiverted(byte[] block, int count) {
        if (commitReader.hasCommitRecords() && !commitReader.writeEndsAfter(fileBytes)) {
            divertedSearch = divertedSearch == null ? searchBuffer() : divertedSearch;
            divertedSearch.feed(block, 0, count);
        }
    }

    private AofCommitSearch searchBuffer() {
        AofCommitSearch search = new AofCommitSearch();
        search.feed(buffer, at, end);
        return search;
    }

    private boolean hasCommitInIncompleteCommand() {
        return commitReader.hasCommitRecords()
                && (searchBuffer().isFound() || (divertedSearch != null && divertedSearch.isFound()));
    }

    /// Releases the off-heap arguments of the last command.
    public void close() {
        requests.endBatch();
        parser.reset();
    }

    /// Returns a detector that decides whether a power loss explains the damage after the last valid checksum
    /// ([#committedOffset]). Empty if the AOF lacks the `#RRS-WRITE` annotations that the detector needs.
    public Optional<TornTailDetector> tornTailDetector() {
        return lastCommit()
                .filter(_ -> commitReader.lastWriteHadHeader())
                .map(last -> new TornTailDetector(last, committedOffset));
    }

    /// The file offset of the next command.
    public long offset() {
        return offset;
    }

    /// The file offset after the last complete command or transaction.
    public long completeOffset() {
        return completeOffset;
    }

    /// The file offset up to which checksums have verified the AOF. Until the first checksum, this is the offset of
    /// the first command.
    public long committedOffset() {
        return committedOffset;
    }

    /// The replication position at which the file begins: its first commit record, if no command precedes that.
    public Optional<AofCommitRecord> openingCommit() {
        return Optional.ofNullable(openingRecord);
    }

    public Optional<AofCommitRecord> lastCommit() {
        return Optional.ofNullable(commitRecord);
    }

    /// Whether complete commands were read after the AOF's last valid checksum, which ends at [#committedOffset].
    public boolean hasUncommittedCommands() {
        return hasUncommitted;
    }
}
