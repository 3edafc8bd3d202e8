package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.modules.AuxCursor;
import io.redisreplicaset.datanode.modules.AuxDecoders;
import io.redisreplicaset.datanode.modules.AuxField;
import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reports the state in a module's aux record, none of which is loaded.
///
/// ```
///     module id, when to load, fields…, 0
/// ```
final class ModuleAuxRecord implements RdbRecord {
    private final RdbVisitor visitor;
    private final ModuleValues values = new ModuleValues(this::field);
    private @Nullable AuxCursor cursor;
    private boolean hasTiming;

    ModuleAuxRecord(RdbVisitor visitor) {
        this.visitor = visitor;
    }

    @Override
    public Token begin() {
        cursor = null;
        hasTiming = false;
        return Token.LENGTH;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        AuxCursor open = cursor;
        if (open == null) {
            ModuleId id = ModuleId.of(in.number());
            cursor = AuxDecoders.open(id.name(), id.version(), visitor::leftBehind);
            return values.begin();
        }
        Token next = values.take(in);
        if (next == Token.END) {
            open.end();
        }
        return next;
    }

    private void field(ModuleField field, RdbInput in) {
        if (hasTiming) {
            Objects.requireNonNull(cursor).accept(content(field, in));
        }
        hasTiming = true;
    }

    private static AuxField content(ModuleField field, RdbInput in) {
        return switch (field) {
            case SIGNED, UNSIGNED, END -> new AuxField.Int(in.number());
            case FLOAT, DOUBLE -> new AuxField.Real();
            case STRING -> {
                RdbString text = in.string();
                yield new AuxField.Text(ByteBuffer.wrap(text.array(), text.offset(), text.length()));
            }
        };
    }
}
