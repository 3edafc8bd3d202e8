package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;

/// Skips the metadata that modules attach to the next key, since RDB version 13.
///
/// ```
///     classes, ( class id of 4 bytes, module values )…
/// ```
final class KeyMetadataRecord implements RdbRecord {
    private enum Part {
        COUNT,
        CLASS_ID,
        VALUES
    }

    private final ModuleValues values = new ModuleValues();
    private Part part = Part.COUNT;
    private long classes;

    @Override
    public Token begin() {
        part = Part.COUNT;
        return Token.LENGTH;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        return switch (part) {
            case COUNT -> {
                classes = in.number();
                CompactEncodingFormat.requireElements(classes, in);
                yield nextClass();
            }
            case CLASS_ID -> {
                part = Part.VALUES;
                yield values.begin();
            }
            case VALUES -> {
                Token next = values.take(in);
                yield next == Token.END ? nextClass() : next;
            }
        };
    }

    private Token nextClass() {
        part = Part.CLASS_ID;
        return classes-- > 0 ? Token.FIXED_4 : Token.END;
    }
}
