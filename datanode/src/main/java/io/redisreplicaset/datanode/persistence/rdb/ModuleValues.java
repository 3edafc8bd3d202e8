package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;

/// Skips the values that a module has written. Each is tagged with its type, so the module is not needed.
final class ModuleValues implements RdbRecord {
    private static final int VALUE_END = 0;
    private static final int VALUE_SIGNED = 1;
    private static final int VALUE_UNSIGNED = 2;
    private static final int VALUE_FLOAT = 3;
    private static final int VALUE_DOUBLE = 4;
    private static final int VALUE_STRING = 5;

    private boolean isAtTag;

    @Override
    public Token begin() {
        isAtTag = true;
        return Token.LENGTH;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        if (!isAtTag) {
            return begin();
        }
        isAtTag = false;
        return switch (Math.clamp(in.number(), -1, Integer.MAX_VALUE)) {
            case VALUE_END -> Token.END;
            case VALUE_SIGNED, VALUE_UNSIGNED -> Token.LENGTH;
            case VALUE_FLOAT -> Token.FIXED_4;
            case VALUE_DOUBLE -> Token.FIXED_8;
            case VALUE_STRING -> Token.STRING;
            default ->
                throw new RdbFormatException(
                        in.offset() - 1, "a module value type from 0 to 5", Long.toUnsignedString(in.number()));
        };
    }
}
