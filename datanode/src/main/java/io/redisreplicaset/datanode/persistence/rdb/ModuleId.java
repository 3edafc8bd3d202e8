package io.redisreplicaset.datanode.persistence.rdb;

/// Identifies a module's data in an RDB: 6 bits for each character of the name, and 10 bits for the format's version.
record ModuleId(String name, int version) {
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    private static final int NAME_LENGTH = 9;
    private static final int CHARACTER_BITS = 6;
    private static final int VERSION_BITS = 10;

    static ModuleId of(long number) {
        char[] name = new char[NAME_LENGTH];
        for (int i = 0; i < NAME_LENGTH; i++) {
            int shift = VERSION_BITS + CHARACTER_BITS * (NAME_LENGTH - 1 - i);
            name[i] = ALPHABET.charAt((int) (number >>> shift) & (ALPHABET.length() - 1));
        }
        return new ModuleId(new String(name), (int) number & ((1 << VERSION_BITS) - 1));
    }

    long number() {
        long number = 0;
        for (int i = 0; i < NAME_LENGTH; i++) {
            number = number << CHARACTER_BITS | ALPHABET.indexOf(name.charAt(i));
        }
        return number << VERSION_BITS | version;
    }
}
