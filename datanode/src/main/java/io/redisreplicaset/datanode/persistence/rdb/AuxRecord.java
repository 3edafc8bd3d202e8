package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Writes and parses an RDB aux field: a name string and a value string.
final class AuxRecord implements RdbRecord {
    private final RdbVisitor visitor;
    private @Nullable String name;

    AuxRecord(RdbVisitor visitor) {
        this.visitor = visitor;
    }

    static void write(RdbOutput out, String name, byte[] value) {
        byte[] nameBytes = name.getBytes(StandardCharsets.UTF_8);
        out.oneByte(RdbOpcode.AUX);
        out.string(nameBytes, 0, nameBytes.length);
        out.string(value, 0, value.length);
    }

    @Override
    public Token begin() {
        name = null;
        return Token.STRING;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        if (name == null) {
            name = in.string().text();
            return Token.STRING;
        }
        if (!name.equals(IdempotencyRecord.NAME)) {
            visitor.auxBytes(name, in.string());
            return Token.END;
        }
        IdempotencyRecord record = IdempotencyRecord.decode(in.string().copy());
        if (record == null) {
            throw new RdbFormatException(in.offset(), "a valid " + name + " field", "a damaged one");
        }
        visitor.idempotency(record);
        return Token.END;
    }
}
