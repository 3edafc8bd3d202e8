package io.redisreplicaset.datanode.resp;

/// Finds the arguments of requests that have not had their turn, to know early which keys are coming. It only looks at
/// requests that are whole and plain, and leaves all judgement to [RequestParser].
public final class RequestGlance {
    private static final int LINE_END = 2;
    private static final int MOST_DIGITS = 9;

    private static final int MOST_ARGUMENTS = 256;
    /// A longer request comes in many reads, and would be walked through from its beginning with each.
    private static final int MOST_WALKED_ARGUMENTS = 4096;

    private final Request request = new Request();
    private int at;

    /// The request that was looked at last; of a very long one the beginning.
    public Request request() {
        return request;
    }

    /// Lets go of the buffer, which may be a large one.
    public void forget() {
        request.trim(MOST_ARGUMENTS);
    }

    /// Looks at the request that begins at `from`.
    ///
    /// @return where the next one begins; -1 where this one can't be told at a glance
    public int next(byte[] buffer, int from, int to) {
        at = from;
        int count = number(buffer, to, '*');
        if (count > MOST_WALKED_ARGUMENTS) {
            return -1;
        }
        request.begin(buffer);
        for (int argument = 0; argument < count; argument++) {
            int bytes = number(buffer, to, '$');
            if (bytes < 0 || to - at < bytes + LINE_END) {
                return -1;
            }
            if (argument < MOST_ARGUMENTS) {
                request.add(at, bytes);
            }
            at += bytes + LINE_END;
        }
        return count <= 0 ? -1 : at;
    }

    /// The number of a line that begins with a sign, -1 where there is none.
    private int number(byte[] buffer, int to, char sign) {
        if (at >= to || buffer[at] != sign) {
            return -1;
        }
        int number = 0;
        int end = Math.min(to - LINE_END, at + MOST_DIGITS);
        for (int i = at + 1; i <= end; i++) {
            int digit = buffer[i] - '0';
            if (digit < 0 || digit > 9) {
                at = i + LINE_END;
                return buffer[i] == '\r' ? number : -1;
            }
            number = number * 10 + digit;
        }
        return -1;
    }
}
