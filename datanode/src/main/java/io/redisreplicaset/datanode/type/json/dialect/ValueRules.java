package io.redisreplicaset.datanode.type.json.dialect;

import static io.redisreplicaset.datanode.type.json.dialect.Disagreement.refuseIf;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.type.json.dialect.Dialect.Trait;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The arguments that mean the same on the source as here.
final class ValueRules {
    /// A double holds every integer below this.
    static final double EXACT_DOUBLE_LIMIT = 0x1p53;

    /// Every integer that is written with at most this many characters fits in a long.
    private static final int SAFE_INTEGER_CHARS = 18;

    private static final int MAX_INTEGER_CHARS = 20;

    private ValueRules() {}

    static void check(Dialect dialect, Write write) {
        if (!dialect.has(Trait.VALKEY)) {
            return;
        }
        Request request = write.request();
        for (int i = write.from(); i < write.to(); i++) {
            if (write.verb() == Write.Verb.ARRTRIM) {
                refuseIf(!request.isLong(i) || request.asLong(i) < 0, "a negative index");
            }
            checkText(request.view(i), write.verb() == Write.Verb.STRAPPEND);
        }
    }

    /// valkey-json keeps the digits of any integer, and appends to a string only up to its first NUL. The text need not
    /// be valid, since the command refuses it then.
    private static void checkText(ByteBuffer json, boolean isAppended) {
        boolean isInString = false;
        for (int at = 0; at < json.limit(); at++) {
            byte b = json.get(at);
            if (b == '"') {
                isInString = !isInString;
            } else if (isInString && b == '\\') {
                at++;
                refuseIf(isAppended && text(json, at, at + "u0000".length()).equals("u0000"), "a string with a NUL");
            } else if (!isInString && (b == '-' || isDigit(b))) {
                at = checkNumber(json, at) - 1;
            }
        }
    }

    /// Returns the end of the number that starts at `start`.
    private static int checkNumber(ByteBuffer json, int start) {
        int end = start + 1;
        boolean isInteger = true;
        for (; end < json.limit() && (isDigit(json.get(end)) || ".eE+-".indexOf(json.get(end)) >= 0); end++) {
            isInteger &= isDigit(json.get(end));
        }
        if (isInteger && end - start > SAFE_INTEGER_CHARS) {
            refuseIf(
                    end - start > MAX_INTEGER_CHARS || !fitsIn64Bits(new BigInteger(text(json, start, end))),
                    "an integer of more than 64 bits");
        }
        return end;
    }

    private static boolean fitsIn64Bits(BigInteger integer) {
        return integer.bitLength() <= (integer.signum() < 0 ? Long.SIZE - 1 : Long.SIZE);
    }

    private static String text(ByteBuffer json, int from, int to) {
        return StandardCharsets.ISO_8859_1
                .decode(json.slice(from, Math.min(to, json.limit()) - from))
                .toString();
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }

    static boolean contains(byte[] bytes, char ascii) {
        for (byte b : bytes) {
            if (b == ascii) {
                return true;
            }
        }
        return false;
    }
}
