package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.StoredBytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Commands that are written in pieces, because an element may be too large to copy to the heap.
final class PendingCommands {
    private static final int PIECE_BYTES = 32 * 1024;
    private static final byte[] LINE_END = Ascii.bytes("\r\n");

    private final RespWriter out;
    private final Deque<List<?>> commands = new ArrayDeque<>();
    private final byte[] piece = new byte[PIECE_BYTES];

    /// The next word of the first command, and how much of that word has been written.
    private int word;

    private int writtenBytes;

    PendingCommands(RespWriter out) {
        this.out = out;
    }

    /// @param words [StoredBytes], or the words that [CommandWriter#write] takes
    void add(List<?> words) {
        commands.addLast(words);
    }

    boolean isEmpty() {
        return commands.isEmpty();
    }

    /// Writes until at least `bytes` are added to the output, or no command is left.
    void write(int bytes) {
        long until = (long) out.length() + bytes;
        while (!commands.isEmpty() && out.length() <= until) {
            List<?> words = commands.getFirst();
            if (word == 0) {
                out.array(words.size());
            }
            if (writePieceOf(words.get(word)) && ++word == words.size()) {
                word = 0;
                commands.removeFirst();
            }
        }
    }

    /// Returns whether the word is complete.
    private boolean writePieceOf(Object next) {
        if (!(next instanceof StoredBytes stored)) {
            out.bulk(CommandWriter.bytesOf(next));
            return true;
        }
        if (writtenBytes == 0) {
            out.bulkHeader(stored.length());
        }
        int count = Math.min(PIECE_BYTES, stored.length() - writtenBytes);
        stored.copyOut(writtenBytes, piece, 0, count);
        out.raw(piece, 0, count);
        writtenBytes += count;
        if (writtenBytes < stored.length()) {
            return false;
        }
        writtenBytes = 0;
        out.raw(LINE_END);
        return true;
    }
}
