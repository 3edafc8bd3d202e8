package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;

/// Reports a module's name and skips its data: the value of a key, or aux data.
final class ModuleRecord implements RdbRecord {
    /// The alphabet of a module id: 6 bits per character, most significant first. The low 10 bits are a version.
    private static final String NAME_CHARACTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

    private static final int NAME_LENGTH = 9;
    private static final int VERSION_BITS = 10;

    /// Receives the name before the data is read, and may throw to reject it.
    @FunctionalInterface
    interface Listener {
        void module(String name) throws RdbFormatException;
    }

    private final Listener listener;
    private final ModuleValues values = new ModuleValues();
    private boolean hasName;

    ModuleRecord(Listener listener) {
        this.listener = listener;
    }

    @Override
    public Token begin() {
        hasName = false;
        return Token.LENGTH;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        if (hasName) {
            return values.take(in);
        }
        hasName = true;
        listener.module(nameOf(in.number()));
        return values.begin();
    }

    private static String nameOf(long moduleId) {
        StringBuilder text = new StringBuilder(NAME_LENGTH);
        for (int i = 0; i < NAME_LENGTH; i++) {
            int shift = VERSION_BITS + 6 * (NAME_LENGTH - 1 - i);
            text.append(NAME_CHARACTERS.charAt((int) ((moduleId >>> shift) & 63)));
        }
        return text.toString();
    }
}
