package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;

/// The tags that precede the fields of a module's data.
enum ModuleField {
    END(0, Token.END),
    SIGNED(1, Token.LENGTH),
    UNSIGNED(2, Token.LENGTH),
    FLOAT(3, Token.FIXED_4),
    DOUBLE(4, Token.FIXED_8),
    STRING(5, Token.STRING_OR_PART);

    private static final ModuleField[] ALL = values();

    private final int tag;
    private final Token content;

    ModuleField(int tag, Token content) {
        this.tag = tag;
        this.content = content;
    }

    /// Parses the tag that was just read.
    static ModuleField of(RdbInput in) throws RdbFormatException {
        if (in.number() < 0 || in.number() >= ALL.length) {
            throw new RdbFormatException(
                    in.offset() - 1, "a module value type from 0 to 5", Long.toUnsignedString(in.number()));
        }
        return ALL[(int) in.number()];
    }

    /// The token that follows the tag.
    Token content() {
        return content;
    }

    int tag() {
        return tag;
    }
}
