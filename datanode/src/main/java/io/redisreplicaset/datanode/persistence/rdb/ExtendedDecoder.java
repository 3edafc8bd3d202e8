package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.modules.AbsentFeature;
import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.InvalidValueException;

/// Decodes a module's value, in the format of [ExtendedWriter].
///
/// Each field has a tag, so the end of a value can be found without understanding it. A value of an unknown type, or
/// one that its type rejects, is therefore reported as [unsupported][RdbVisitor#unsupported] and skipped.
final class ExtendedDecoder extends ValueDecoder {
    private enum Phase {
        ID,
        TAG,
        FIELD,
        REST_OF_STRING
    }

    private final RdbVisitor visitor;
    private Phase phase = Phase.ID;
    private ModuleField field = ModuleField.END;
    private String typeName = "";
    private RdbVisitor.Fields value = RdbVisitor.Fields.DISCARD;

    ExtendedDecoder(RdbVisitor visitor) {
        this.visitor = visitor;
    }

    @Override
    public Token begin() {
        phase = Phase.ID;
        return Token.LENGTH;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        if (phase == Phase.TAG) {
            field = ModuleField.of(in);
        }
        try {
            deliver(in);
        } catch (InvalidValueException invalid) {
            skip(invalid.expected(), "a " + typeName + " value with " + invalid.found());
        }
        phase = switch (phase) {
            case ID -> Phase.TAG;
            case TAG -> Phase.FIELD;
            case FIELD, REST_OF_STRING -> in.isLastPart() ? Phase.TAG : Phase.REST_OF_STRING;
        };
        return phase == Phase.TAG ? Token.LENGTH : field.content();
    }

    private void deliver(RdbInput in) throws RdbFormatException {
        switch (phase) {
            case ID -> beginValue(ModuleId.of(in.number()));
            case TAG -> {
                if (field == ModuleField.END) {
                    endValue();
                }
            }
            case FIELD -> beginField(in);
            case REST_OF_STRING -> addBytes(in.string());
        }
    }

    private void beginValue(ModuleId id) throws RdbFormatException {
        ExtendedType type = ExtendedTypes.named(id.name());
        if (type == null) {
            String why = AbsentFeature.ofType(id.name())
                    .map(feature -> ", but " + feature.refusal())
                    .orElse("");
            skip(ValueFormats.EXPECTED_TYPE, "a module value of '" + id.name() + "'" + why);
        } else {
            typeName = type.displayName();
            value = visitor.extended(database, key, type, id.version(), expireAtMillis);
        }
    }

    private void beginField(RdbInput in) {
        FieldSink sink = value.sink();
        switch (field) {
            case UNSIGNED -> sink.unsigned(in.number());
            case DOUBLE -> sink.floating(Double.longBitsToDouble(in.number()));
            case STRING -> {
                sink.beginString(in.stringLength());
                addBytes(in.string());
            }
            case SIGNED, FLOAT, END -> {
                if (!sink.equals(FieldSink.DISCARD)) {
                    throw new InvalidValueException(
                            "an unsigned number, a double or a string", "a field of type " + field.tag());
                }
            }
        }
    }

    private void addBytes(RdbString part) {
        if (part.length() > 0) {
            value.sink().bytes(part.array(), part.offset(), part.length());
        }
    }

    private void endValue() throws RdbFormatException {
        RdbVisitor.Fields complete = value;
        value = RdbVisitor.Fields.DISCARD;
        complete.sink().end();
        complete.onEnd().run();
    }

    private void skip(String expected, String what) throws RdbFormatException {
        value = RdbVisitor.Fields.DISCARD;
        visitor.unsupported(new RdbFormatException(
                typeOffset, expected, EntryRecord.describe(database, key, what, RdbType.MODULE.number())));
    }
}
