package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/// Writes the commands of a replay as an incremental AOF file, which Redis can load too. It leaves out what changes no
/// data, and has a `#TS:` line for each second, at which `redis-check-aof` can truncate it.
final class AofAssembler implements AutoCloseable {
    private static final int BUFFER_BYTES = 256 * 1024;
    private static final long MILLIS_PER_SECOND = 1_000;

    private final FileChannel file;
    private final OutputStream out;
    private long bytes;
    private long second;
    private StreamPosition position;

    // The end of what is known to be before the target. Whatever follows it is cut off in the end.
    private long keptBytes;
    private StreamPosition kept;
    private boolean hasPassedTarget;

    /// @param database the one that is selected at the base's position
    AofAssembler(Path path, StreamPosition base, int database) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        out = new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES);
        position = base;
        kept = base;
        String index = Integer.toString(database);
        write("*2\r\n$6\r\nSELECT\r\n$" + index.length() + "\r\n" + index + "\r\n");
        keptBytes = bytes;
    }

    /// The offset up to which commands were appended.
    long offset() {
        return position.offset();
    }

    /// Whether a mark after the target has been read, so that no further segment is needed.
    boolean hasPassedTarget() {
        return hasPassedTarget;
    }

    /// Appends the commands of a segment that follow [#offset], and reads it to its end.
    ///
    /// @param untilMillis if present, the commands count only up to the last mark that is not later
    /// @throws ProtocolException if the content does not fit the segment's name
    void append(Segment segment, InputStream content, long lastOffset, Optional<Long> untilMillis) throws IOException {
        CommandScanner scanner = new CommandScanner(content);
        long offset = segment.firstOffset() - 1;
        for (CommandScanner.Kind kind = scanner.next(); kind != CommandScanner.Kind.END; kind = scanner.next()) {
            boolean isWanted = offset >= position.offset() && !hasPassedTarget;
            if (kind == CommandScanner.Kind.MARK) {
                long _ = scanner.skip();
                if (isWanted && offset <= lastOffset) {
                    mark(Long.parseLong(scanner.value()), untilMillis);
                }
            } else if (isWanted && offset < lastOffset) {
                if (offset != position.offset()) {
                    throw new ProtocolException("no command begins after offset " + position.offset());
                }
                offset += append(kind, scanner);
                position = new StreamPosition(segment.id(), offset);
            } else {
                offset += scanner.skip();
            }
        }
        if (offset != segment.lastOffset()) {
            throw new ProtocolException("expected it to end at offset " + segment.lastOffset() + ", got " + offset);
        }
        if (untilMillis.isEmpty()) {
            keep();
        }
    }

    private long append(CommandScanner.Kind kind, CommandScanner scanner) throws IOException {
        return switch (kind) {
            case WRITE, FLUSHALL, FLUSHDB, MULTI, EXEC, STATE, CONTEXT -> {
                long length = scanner.copyTo(out);
                bytes += length;
                yield length;
            }
            case TRANSIENT, EPOCH_MARKER, TIME_RECORD, TIME_NOTICE, MARK, END -> scanner.skip();
        };
    }

    private void mark(long millis, Optional<Long> untilMillis) throws IOException {
        if (untilMillis.filter(until -> millis > until).isPresent()) {
            hasPassedTarget = true;
            return;
        }
        if (millis / MILLIS_PER_SECOND != second) {
            second = millis / MILLIS_PER_SECOND;
            write("#TS:" + second + "\r\n");
        }
        keep();
    }

    private void keep() {
        keptBytes = bytes;
        kept = position;
    }

    private void write(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.US_ASCII));
        bytes += text.length();
    }

    /// Cuts the file at the target, and ends it with a commit record. A member would otherwise take the commands for
    /// an unfinished write of the base's set, and drop them.
    ///
    /// @return the position of the data
    StreamPosition finish() throws IOException {
        out.flush();
        file.truncate(keptBytes).position(keptBytes);
        String record = "#RRS-HISTORY:" + kept.id() + "\r\n#RRS-AT:" + kept.offset() + " 0 0 ";
        CRC32C sum = new CRC32C();
        sum.update(record.getBytes(StandardCharsets.US_ASCII));
        write(record + HexFormat.of().toHexDigits((int) sum.getValue()) + "\r\n");
        out.flush();
        file.force(true);
        return kept;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
