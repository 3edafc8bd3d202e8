package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands on their way into the history. They lie in pieces, and take no more heap than they have bytes: one array
/// that doubles would take three times as much for a moment.
final class GatheredCommands {
    private static final int PIECE_BYTES = 64 * 1024;
    private static final byte[] LINE_END = {'\r', '\n'};

    private final List<byte[]> pieces = new ArrayList<>();
    private final RespWriter last = new RespWriter();
    private long bytesOfPieces;
    private @Nullable Request lent;

    long bytes() {
        return bytesOfPieces + last.length();
    }

    /// @param arguments nobody changes them any more: a large one is kept, not copied
    void add(byte[]... arguments) {
        requireNothingLent();
        last.array(arguments.length);
        for (byte[] argument : arguments) {
            last.bulkHeader(argument.length);
            if (argument.length < PIECE_BYTES) {
                copy(argument, 0, argument.length);
            } else {
                endPiece();
                keep(argument);
            }
            last.raw(LINE_END);
        }
    }

    void add(Request request) {
        requireNothingLent();
        if (request.rawLength() > 0) {
            copy(request.buffer(), request.rawOffset(), request.rawLength());
            return;
        }
        last.array(request.count());
        for (int i = 0; i < request.count(); i++) {
            last.bulkHeader(request.length(i));
            copy(request.buffer(), request.offset(i), request.length(i));
            last.raw(LINE_END);
        }
    }

    /// Adds a request without a copy of it, where it is large and nothing is added behind it.
    ///
    /// @param request stays as it is until [#appendTo], which is all that may follow
    void lend(Request request) {
        requireNothingLent();
        if (request.rawLength() < PIECE_BYTES) {
            add(request);
        } else {
            lent = request;
        }
    }

    private void requireNothingLent() {
        if (lent != null) {
            throw new IllegalStateException("a change would enter the history before the one that it follows");
        }
    }

    void addBytes(byte[] bytes) {
        copy(bytes, 0, bytes.length);
    }

    /// Whole pieces are shared, not copied.
    void addAll(GatheredCommands other) {
        if (!other.pieces.isEmpty()) {
            endPiece();
            other.pieces.forEach(this::keep);
        }
        copy(other.last.buffer(), 0, other.last.length());
    }

    /// All bytes, for any thread. Nothing is left here.
    List<byte[]> take() {
        if (last.length() > 0) {
            endPiece();
        }
        List<byte[]> all = List.copyOf(pieces);
        clear();
        return all;
    }

    private void copy(byte[] bytes, int offset, int length) {
        for (int left = length; left > 0; left -= PIECE_BYTES) {
            last.raw(bytes, offset + (length - left), Math.min(left, PIECE_BYTES));
            if (last.length() >= PIECE_BYTES) {
                endPiece();
            }
        }
    }

    private void endPiece() {
        keep(last.toBytes());
        last.clear();
    }

    private void keep(byte[] piece) {
        pieces.add(piece);
        bytesOfPieces += piece.length;
    }

    void appendTo(ReplicationStream stream) {
        for (int i = 0; i < pieces.size(); i++) {
            stream.append(pieces.get(i), 0, pieces.get(i).length);
        }
        stream.append(last.buffer(), 0, last.length());
        if (lent != null) {
            stream.append(lent.buffer(), lent.rawOffset(), lent.rawLength());
        }
    }

    void clear() {
        lent = null;
        pieces.clear();
        bytesOfPieces = 0;
        last.clear();
    }
}
