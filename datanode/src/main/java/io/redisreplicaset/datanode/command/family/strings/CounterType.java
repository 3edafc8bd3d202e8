package io.redisreplicaset.datanode.command.family.strings;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.DecimalFraction;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// The two kinds of number that INCREX counts in: those of INCRBY and those of INCRBYFLOAT.
enum CounterType {
    INTEGER(BigDecimal.valueOf(Long.MIN_VALUE), BigDecimal.valueOf(Long.MAX_VALUE)),
    FLOAT(DecimalFraction.toFloat(DecimalFraction.LARGEST).negate(), DecimalFraction.toFloat(DecimalFraction.LARGEST));

    final BigDecimal min;
    final BigDecimal max;

    CounterType(BigDecimal min, BigDecimal max) {
        this.min = min;
        this.max = max;
    }

    boolean holds(BigDecimal number) {
        return number.compareTo(min) >= 0 && number.compareTo(max) <= 0;
    }

    /// Parses an argument. Infinity becomes a number far outside the type's range.
    ///
    /// @param name what the error calls the argument
    BigDecimal argument(Invocation in, int index, String name) {
        if (this == INTEGER) {
            if (!in.request().isLong(index)) {
                throw new ErrorReply("ERR " + name + " is not an integer or out of range");
            }
            return BigDecimal.valueOf(in.request().asLong(index));
        }
        byte[] text = in.bytes(index);
        if (DecimalFraction.isInfinite(text, text.length)) {
            return (text[0] == '-' ? min : max).scaleByPowerOfTen(1);
        }
        BigDecimal number = DecimalFraction.parse(text, text.length);
        if (number == null) {
            throw new ErrorReply("ERR " + name + " is not a valid float");
        }
        return DecimalFraction.toFloat(number);
    }

    /// Parses a key's value. A missing key counts as 0.
    BigDecimal read(@Nullable StoredString value) {
        if (this == INTEGER || value == null) {
            return BigDecimal.valueOf(NumberCommands.number(value));
        }
        BigDecimal number = NumberCommands.finite(value.bytes(), value.length());
        if (number == null) {
            throw new ErrorReply("ERR value cannot be Infinity");
        }
        return DecimalFraction.toFloat(number);
    }

    /// The sum, which may be outside the type's range.
    BigDecimal sum(BigDecimal one, BigDecimal other) {
        return this == INTEGER ? one.add(other) : DecimalFraction.sum(one, other);
    }

    void reply(RespWriter reply, BigDecimal number) {
        if (this == INTEGER) {
            reply.integer(number.longValueExact());
        } else {
            reply.decimal(new String(DecimalFraction.render(number), StandardCharsets.US_ASCII));
        }
    }
}
