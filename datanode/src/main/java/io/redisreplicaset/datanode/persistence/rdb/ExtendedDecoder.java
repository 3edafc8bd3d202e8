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
final class ExtendedDecoder extends ValueDecoder implements ModuleValues.Listener {
    private final RdbVisitor visitor;
    private final ModuleValues fields = new ModuleValues(this);
    private boolean hasId;
    private String typeName = "";
    private RdbVisitor.Fields value = RdbVisitor.Fields.DISCARD;

    ExtendedDecoder(RdbVisitor visitor) {
        this.visitor = visitor;
    }

    @Override
    public Token begin() {
        hasId = false;
        return fields.begin();
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        try {
            if (hasId) {
                return fields.take(in);
            }
            hasId = true;
            beginValue(ModuleId.of(in.number()));
        } catch (InvalidValueException invalid) {
            skip(invalid.expected(), "a " + typeName + " value with " + invalid.found());
        }
        return fields.next();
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

    @Override
    public void field(ModuleField field, RdbInput in) {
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

    @Override
    public void restOfString(RdbString part) {
        addBytes(part);
    }

    private void addBytes(RdbString part) {
        if (part.length() > 0) {
            value.sink().bytes(part.array(), part.offset(), part.length());
        }
    }

    @Override
    public void end() throws RdbFormatException {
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
