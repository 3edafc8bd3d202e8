package io.redisreplicaset.datanode.resp;

import java.util.List;
import java.util.stream.Stream;

/// Several pipelined requests, parsed in one pass so that their keys can be prefetched before the first one runs.
///
/// A batch ends before the first request that is incomplete, large, or not a canonical RESP array. [RequestParser]
/// handles that request and reports any error. A batch does not apply the limits for unauthenticated clients.
public final class RequestBatch {
    static final int MAX_REQUESTS = 32;
    static final int MAX_ARGUMENTS = 512;

    /// A length of five digits is below the minimum of `proto-max-bulk-len`, so that limit needs no check.
    private static final int MAX_DIGITS = 5;

    private static final int CRLF_BYTES = 2;
    private static final byte[] NO_BYTES = {};

    private final Request[] requests =
            Stream.generate(Request::new).limit(MAX_REQUESTS).toArray(Request[]::new);

    /// The number of entries in [#requests] that may refer to a buffer.
    private int used;

    private byte[] buffer = NO_BYTES;
    private int size;
    private int at;

    /// Replaces the batch with the leading requests of `bytes[from, to)`. Returns false if it is empty.
    public boolean parse(byte[] bytes, int from, int to) {
        buffer = bytes;
        at = from;
        size = 0;
        while (!isFull() && at < to) {
            used = Math.max(used, size + 1);
            if (!parseRequest(requests[size], bytes, to)) {
                break;
            }
            size++;
        }
        return size > 0;
    }

    public int size() {
        return size;
    }

    public boolean isFull() {
        return size == MAX_REQUESTS;
    }

    public byte[] buffer() {
        return buffer;
    }

    /// The buffer position after a request.
    public int end(int index) {
        return requests[index].rawOffset() + requests[index].rawLength();
    }

    public Request request(int index) {
        return requests[index];
    }

    /// Drops the reference to the buffer, which may be large.
    public void clear() {
        buffer = NO_BYTES;
        size = 0;
        while (used > 0) {
            requests[--used].trim(MAX_ARGUMENTS);
        }
    }

    private boolean parseRequest(Request request, byte[] bytes, int to) {
        int start = at;
        int count = parseHeader(bytes, to, '*');
        if (count <= 0 || count > MAX_ARGUMENTS) {
            return false;
        }
        request.begin(bytes);
        while (request.count() < count) {
            int length = parseHeader(bytes, to, '$');
            if (length < 0 || to - at < length + CRLF_BYTES || !isCrlf(bytes, at + length)) {
                return false;
            }
            request.add(at, length);
            at += length + CRLF_BYTES;
        }
        request.locate(start, at - start, true, List.of());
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
