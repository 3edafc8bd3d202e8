package io.redisreplicaset.datanode.command.family.hashes;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.value.HashValue;
import org.jspecify.annotations.Nullable;

/// The arguments of HGETEX or HSETEX. Options may come before or after the fields.
final class FieldOptions {

    /// True for HSETEX, where a value follows each field.
    private final boolean hasValues;

    // NX and XX (from Valkey) test the key. FNX and FXX test the fields.
    private boolean onlyIfNoKey;
    private boolean onlyIfKey;
    private boolean onlyIfNone;
    private boolean onlyIfAll;

    private boolean hasTtlOption;
    private long time = HashValue.NO_TTL;
    private int first;
    private int end;

    private FieldOptions(boolean hasValues) {
        this.hasValues = hasValues;
    }

    static FieldOptions parse(Invocation in, boolean hasValues) {
        FieldOptions options = new FieldOptions(hasValues);
        int at = 2;
        while (at < in.count()) {
            at = options.parseOption(in, at);
        }
        if (options.first == 0) {
            throw new ErrorReply("ERR missing FIELDS argument");
        }
        return options;
    }

    /// Parses one option, and returns the argument index of the next.
    private int parseOption(Invocation in, int at) {
        if (in.is(at, "fields")) {
            return parseFields(in, at);
        }
        ExpireTime unit = ExpireTime.ofOption(in, at);
        if (unit != null || in.is(at, hasValues ? "keepttl" : "persist")) {
            return parseTtl(in, at, unit);
        }
        if (hasValues && (in.is(at, "fxx") || in.is(at, "fnx"))) {
            if (onlyIfNone || onlyIfAll) {
                throw new ErrorReply("ERR Only one of FXX or FNX arguments can be specified");
            }
            onlyIfAll = in.is(at, "fxx");
            onlyIfNone = !onlyIfAll;
        } else if (hasValues && (in.is(at, "nx") || in.is(at, "xx"))) {
            onlyIfNoKey |= in.is(at, "nx");
            onlyIfKey |= in.is(at, "xx");
            if (onlyIfNoKey && onlyIfKey) {
                throw ErrorReply.syntax();
            }
        } else {
            throw new ErrorReply("ERR unknown argument: " + in.text(at));
        }
        return at + 1;
    }

    private int parseFields(Invocation in, int at) {
        if (first != 0) {
            throw new ErrorReply("ERR FIELDS keyword specified multiple times");
        }
        first = at + 2;
        if (first > in.count()) {
            throw ErrorReply.wrongArity(in.spec().name());
        }
        long words =
                in.longArgument(at + 1, 1, Integer.MAX_VALUE, "ERR invalid number of fields") * (hasValues ? 2 : 1);
        if (words > in.count() - first) {
            throw new ErrorReply("ERR wrong number of arguments");
        }
        end = first + (int) words;
        return end;
    }

    private int parseTtl(Invocation in, int at, @Nullable ExpireTime unit) {
        if (hasTtlOption) {
            throw new ErrorReply("ERR Only one of EX, PX, EXAT, PXAT or " + (hasValues ? "KEEPTTL" : "PERSIST")
                    + " arguments can be specified");
        }
        hasTtlOption = true;
        if (unit == null) {
            return at + 1;
        }
        if (at + 1 == in.count()) {
            throw new ErrorReply("ERR missing expire time");
        }
        time = FieldTtls.parseTime(in, at + 1, unit);
        return at + 2;
    }

    /// The argument index of the first field.
    int first() {
        return first;
    }

    /// The argument index after the last field or value.
    int end() {
        return end;
    }

    /// The new expiry time, or [HashValue#NO_TTL].
    long time() {
        return time;
    }

    boolean expires() {
        return time != HashValue.NO_TTL;
    }

    /// Whether the fields' TTLs stay as they are: in HSETEX with KEEPTTL, and in HGETEX without an option.
    boolean keepsTtls() {
        return hasValues ? hasTtlOption && !expires() : !hasTtlOption;
    }

    /// Whether the conditions of HSETEX allow the write.
    boolean allow(Invocation in, @Nullable HashValue hash) {
        if (hash == null ? onlyIfKey : onlyIfNoKey) {
            return false;
        }
        if (!onlyIfNone && !onlyIfAll) {
            return true;
        }
        for (int i = first; i < end; i += 2) {
            boolean isThere = hash != null && FieldTtls.of(in, hash, i) != HashValue.NO_FIELD;
            if (isThere == onlyIfNone) {
                return false;
            }
        }
        return true;
    }
}
