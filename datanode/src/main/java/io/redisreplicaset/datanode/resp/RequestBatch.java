package io.redisreplicaset.datanode.resp;
import java.util.List;

/// Several pipelined requests, parsed in one pass so that their keys can be prefetched before the first one runs.
///
/// A batch ends before the first request that is incomplete, large, or not a canonical RESP array. [RequestParser]
/// handles that request and reports any error. A batch does not apply the limits for unauthenticated clients.
public final class RequestBatch {
    static final int MAX_REQUESTS = 32;
    static final int MAX_ARGUMENTS = 1024;

    /// A length of five digits is below the minimum of `proto-max-bulk-len`, so that limit needs no check.
    private static final int MAX_DIGITS = 5;

    private static final int CRLF_BYTES = 2;
    private static final byte[] NO_BYTES = {};

    private final Request request = new Request();
    private final int[] offsets = new int[MAX_ARGUMENTS];
    private final int[] lengths = new int[MAX_ARGUMENTS];

    /// For each request, and for the end of the batch: its position in the buffer, and its index in [#offsets].
    private final int[] starts = new int[MAX_REQUESTS + 1];

    private final int[] firstArguments = new int[MAX_REQUESTS + 1];
    private byte[] buffer = NO_BYTES;
    private int size;
    private int at;

    /// Replaces the batch with the leading requests of `bytes[from, to)`. Returns false if it is empty.
public boolean parse(byte[] bytes, int from, int to) {
        buffer = bytes;
        at = from;
        size = 0;
        starts[0] = from;
        while (!isFull() && parseRequest(bytes, to)) {
            starts[++size] = at;
        }
return size > 0;
    }

    public int size() {
        return size;
    }

public boolean isFull() { return size == MAX_REQUESTS; }

    public byte[] buffer() {
        return buffer;
    }

    /// The buffer position of a request. For the index [#size], it is the end of the batch.
    public int start(int index) {
        return starts[index];
    }

    /// Returns a request. The next call reuses the object.
    public Request request(int index) {
        request.begin(buffer);
        for (int argument = firstArguments[index]; argument < firstArguments[index + 1]; argument++) {
            request.add(offsets[argument], lengths[argument]);
        }
        request.locate(starts[index], starts[index + 1] - starts[index], true, List.of());
        return request;
    }

    /// Drops the reference to the buffer, which may be large.
    public void clear() {
        buffer = NO_BYTES;
        size = 0;
        request.trim(MAX_ARGUMENTS);
    }

    private boolean parseRequest(byte[] bytes, int to) {
        int count = parseHeader(bytes, to, '*');
        int end = firstArguments[size] + count;
        if (count <= 0 || end > MAX_ARGUMENTS) {
            return false;
        }
        for (int argument = firstArguments[size]; argument < end; argument++) {
            int length = parseHeader(bytes, to, '$');
            if (length < 0 || to - at < length + CRLF_BYTES || !isCrlf(bytes, at + length)) {
                return false;
            }
            offsets[argument] = at;
            lengths[argument] = length;
            at += length + CRLF_BYTES;
        }
        firstArguments[size + 1] = end;
        return true;
    }

    /// Consumes a line such as `$12` and returns its number, or -1 if there is no such line.
    private int parseHeader(byte[] bytes, int to, char type) {
        int first = at + 1;
        if (to - first <= CRLF_BYTES || bytes[at] != type || !isDigit(bytes[first])) {
            return -1;
        }
        int number = bytes[first] - '0';
        int end = first + 1;
        while (isDigit(bytes[end])) {
            if (number == 0 || end - first == MAX_DIGITS || to - end <= CRLF_BYTES) {
                return -1;
            }
            number = number * 10 + bytes[end++] - '0';
        }
        at = end + CRLF_BYTES;
        return isCrlf(bytes, end) ? number : -1;
    }

    private static boolean isDigit(byte character) {
        return character >= '0' && character <= '9';
    }

    private static boolean isCrlf(byte[] bytes, int position) {
        return bytes[position] == '\r' && bytes[position + 1] == '\n';
    }
}
