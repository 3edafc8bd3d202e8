package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.FieldSource;
import org.jspecify.annotations.Nullable;

/// Writes a value of an extended type as Redis writes a module's value.
///
/// ```
///   module id, ( tag, field )…, end tag
/// ```
final class ExtendedWriter implements FieldSink {
    /// A value up to this size is written at once.
    private static final int FIRST_STEP_BYTES = 16 * 1024;

    private final RdbOutput out;

    /// Collects a string that is short enough to be compressed. Null while a longer one is written as it arrives.
    private byte @Nullable [] gathered;

    private long stringLength;
    private long missingBytes;

    private ExtendedWriter(RdbOutput out) {
        this.out = out;
    }

    /// Writes a value, or the beginning of a large one.
    ///
    /// @return the unwritten remainder, or null if the value is complete
    static @Nullable ValueContinuation write(StoredKey key, RdbOutput out) {
        ExtendedType type = key.extendedType();
        out.length(new ModuleId(type.name(), type.rdbVersion()).number());
        FieldSource fields = key.extendedFields();
        ExtendedWriter writer = new ExtendedWriter(out);
        return writer.step(fields, FIRST_STEP_BYTES) ? null : (_, maxBytes) -> writer.step(fields, maxBytes);
    }

    private boolean step(FieldSource fields, int maxBytes) {
        boolean isComplete = fields.writeNext(this, maxBytes);
        if (isComplete) {
            end();
        }
        return isComplete;
    }

    @Override
    public void unsigned(long value) {
        begin(ModuleField.UNSIGNED);
        out.length(value);
    }

    @Override
    public void floating(double value) {
        begin(ModuleField.DOUBLE);
        out.fixed8(Double.doubleToRawLongBits(value));
    }

    @Override
    public void beginString(long length) {
        if (length > MAX_STRING_BYTES) {
            throw new IllegalStateException("a string field of " + length + " bytes could not be loaded again");
        }
        begin(ModuleField.STRING);
        stringLength = length;
        missingBytes = length;
        gathered = length > 0 && length <= RdbOutput.MAX_CHUNK_BYTES ? out.scratch((int) length) : null;
        if (gathered == null) {
            out.length(length);
        }
    }

    @Override
    public void bytes(byte[] bytes, int offset, int length) {
        if (length > missingBytes) {
            throw new IllegalStateException("a string field exceeds its length of " + stringLength + " bytes");
        }
        int position = (int) (stringLength - missingBytes);
        missingBytes -= length;
        if (gathered == null) {
            out.raw(bytes, offset, length);
            return;
        }
        System.arraycopy(bytes, offset, gathered, position, length);
        if (missingBytes == 0) {
            out.string(gathered, 0, (int) stringLength);
            gathered = null;
        }
    }

    @Override
    public void end() {
        begin(ModuleField.END);
    }

    /// Fails rather than write an RDB that cannot be loaded.
    private void begin(ModuleField field) {
        if (missingBytes != 0) {
            throw new IllegalStateException("a string field lacks " + missingBytes + " of " + stringLength + " bytes");
        }
        out.length(field.tag());
    }
}
