package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.resp.Request;

/// Follows one request as it arrives, without keeping its bytes, up to the point at which it must be parsed. That is
/// its end, a malformed header, or a large argument, which the parser receives outside the heap.
final class RequestScanner {
    private static final int MAX_DIGITS = 10;

    private boolean isInArray;
    private long headersMissing = 1;
    private long bytesToSkip;

    /// The digits of the current header so far; -1 before its type byte.
    private int digits = -1;

    private long number;

    boolean awaitsMore() {
        return headersMissing > 0 || bytesToSkip > 0;
    }

    /// Takes the next input, and leaves its reader index unchanged.
    void scan(ByteBuf input) {
        int at = input.readerIndex();
        while (awaitsMore() && at < input.writerIndex()) {
            if (bytesToSkip > 0) {
                int count = (int) Math.min(bytesToSkip, input.writerIndex() - at);
                bytesToSkip -= count;
                at += count;
            } else {
                scanHeader(input.getByte(at++));
            }
        }
    }

    private void scanHeader(byte next) {
        if (digits < 0 && next == (isInArray ? '$' : '*')) {
            digits = 0;
            number = 0;
        } else if (digits >= 0 && digits < MAX_DIGITS && next >= '0' && next <= '9') {
            digits++;
            number = number * 10 + next - '0';
        } else if (digits > 0 && next == '\r') {
            digits = -1;
            endHeader();
        } else {
            headersMissing = 0;
        }
    }

    private void endHeader() {
        bytesToSkip = "\n".length();
        if (!isInArray) {
            isInArray = true;
            headersMissing = number;
        } else if (number >= SharedBytes.MIN_BYTES) {
            headersMissing = 0;
            bytesToSkip += Request.MAX_TEXT_BYTES;
        } else {
            headersMissing--;
            bytesToSkip += number + "\r\n".length();
        }
    }
}
