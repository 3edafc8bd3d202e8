package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.modules.ModuleState;
import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.util.HashSet;
import java.util.Set;

/// Skips the metadata that modules attach to the next key, since RDB version 13. Each class is reported once.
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

    /// The top 24 bits of a class id are its name, with 6 bits per character.
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-";

    private static final int CHARACTER_BITS = 6;
    private static final int NAME_LENGTH = 4;

    /// Far more than a server can have. Any further class is reported with each key.
    private static final int MAX_REMEMBERED_CLASSES = 256;

    private final RdbVisitor visitor;
    private final Set<Long> reported = new HashSet<>();
    private final ModuleValues values = new ModuleValues((_, _) -> {});
    private Part part = Part.COUNT;
    private long classes;

    KeyMetadataRecord(RdbVisitor visitor) {
        this.visitor = visitor;
    }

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
                report(in.number());
                part = Part.VALUES;
                yield values.begin();
            }
            case VALUES -> {
                Token next = values.take(in);
                yield next == Token.END ? nextClass() : next;
            }
        };
    }

    private void report(long classId) {
        if (reported.contains(classId)) {
            return;
        }
        if (reported.size() < MAX_REMEMBERED_CLASSES) {
            reported.add(classId);
        }
        StringBuilder name = new StringBuilder();
        for (int i = 1; i <= NAME_LENGTH; i++) {
            name.append(
                    ALPHABET.charAt((int) (classId >>> (Integer.SIZE - i * CHARACTER_BITS)) & (ALPHABET.length() - 1)));
        }
        visitor.leftBehind(ModuleState.of(ModuleState.Kind.KEY_METADATA, name.toString()));
    }

    private Token nextClass() {
        part = Part.CLASS_ID;
        return classes-- > 0 ? Token.FIXED_4 : Token.END;
    }
}
