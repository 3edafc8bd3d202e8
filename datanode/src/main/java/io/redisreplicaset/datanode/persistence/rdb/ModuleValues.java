package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.modules.AuxField;
import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Reads the fields that a module has written outside a key's value. Each has a tag, so the module is not needed.
final class ModuleValues implements RdbRecord {
    private enum Phase {
        TAG,
        FIELD,
        REST_OF_STRING
    }

    private final Consumer<AuxField> listener;
    private Phase phase = Phase.TAG;
    private ModuleField field = ModuleField.END;

    ModuleValues(Consumer<AuxField> listener) {
        this.listener = listener;
    }

    @Override
    public Token begin() {
        phase = Phase.TAG;
        return Token.LENGTH;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        if (phase == Phase.TAG) {
            field = ModuleField.of(in);
            phase = Phase.FIELD;
            return field.content();
        }
        if (phase == Phase.FIELD) {
            listener.accept(content(in));
        }
        phase = Phase.REST_OF_STRING;
        return in.isLastPart() ? begin() : field.content();
    }

    private AuxField content(RdbInput in) {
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
