package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;

/// Reads the fields that a module has written. Each has a tag, so the module is not needed.
final class ModuleValues implements RdbRecord {
    interface Listener {
        /// Receives a field, or the first part of a long string.
        void field(ModuleField field, RdbInput in) throws RdbFormatException;

        default void restOfString(RdbString part) {}

        default void end() throws RdbFormatException {}
    }

    private enum Phase {
        TAG,
        FIELD,
        REST_OF_STRING
    }

    private final Listener listener;
    private Phase phase = Phase.TAG;
    private ModuleField field = ModuleField.END;

    ModuleValues(Listener listener) {
        this.listener = listener;
    }

    @Override
    public Token begin() {
        phase = Phase.TAG;
        return Token.LENGTH;
    }

    /// If the listener throws, reading can go on with [#next].
    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        if (phase == Phase.TAG) {
            field = ModuleField.of(in);
            phase = Phase.FIELD;
            if (field == ModuleField.END) {
                listener.end();
            }
            return next();
        }
        boolean isFirstPart = phase == Phase.FIELD;
        phase = in.isLastPart() ? Phase.TAG : Phase.REST_OF_STRING;
        if (isFirstPart) {
            listener.field(field, in);
        } else {
            listener.restOfString(in.string());
        }
        return next();
    }

    /// The token that must be read next.
    Token next() {
        return phase == Phase.TAG ? Token.LENGTH : field.content();
    }
}
