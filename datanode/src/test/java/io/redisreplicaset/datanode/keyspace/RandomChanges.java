package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.Encoding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Applies random operations to a keyspace and mirrors them in a reference model of plain maps.
final class RandomChanges {
    /// The state of one key in the reference model.
    record KeyState(String value, long expireAt, Encoding encoding) {}

    private static final int DATABASES = 3;
    private static final int KEYS = 600;

    final Keyspace keyspace;
    final List<Map<String, KeyState>> expected = new ArrayList<>();
    private final SplittableRandom random;

    RandomChanges(Memory memory, long seed) {
        random = new SplittableRandom(seed);
        keyspace = new Keyspace(memory, new KeyHash(seed, 2), random, DATABASES);
        for (int i = 0; i < DATABASES; i++) {
            expected.add(new HashMap<>());
        }
    }

    List<Map<String, KeyState>> copyOfExpected() {
        return expected.stream().<Map<String, KeyState>>map(HashMap::new).toList();
    }

    private String anyKey() {
        int number = random.nextInt(KEYS);
        return "key:" + number + "-".repeat(number == 0 ? 70_000 : number % 40);
    }

    private String anyValue() {
        return switch (random.nextInt(100)) {
            case 0 -> "v".repeat(random.nextInt(100_000));
            case 1 -> "b".repeat(KeyRecord.MAX_VALUE_BYTES + random.nextInt(2));
            case 2 -> "";
            case 3, 4, 5, 6, 7, 8 -> Long.toString(random.nextLong() >> random.nextInt(64));
            default -> "value " + "x".repeat(random.nextInt(60)) + random.nextInt();
        };
    }

    private long anyTime() {
        return random.nextInt(3) == 0 ? random.nextLong(1L << 45) : StoredKey.NO_EXPIRY;
    }

    private static Encoding encodingOf(String value) {
        if (value.matches("0|-?[1-9][0-9]{0,18}")) {
            return Encoding.INT;
        }
        return Encoding.ofBytes(value.length());
    }

    void next() {
        int number = random.nextInt(DATABASES);
        String name = anyKey();
        Database database = keyspace.database(number);
        Map<String, KeyState> model = expected.get(number);
        StoredKey key = database.find(ascii(name));
        int kind = random.nextInt(1000);
        if (kind == 0) {
            keyspace.clear(database);
            model.clear();
        } else if (kind < 4) {
            int other = random.nextInt(DATABASES);
            keyspace.swap(number, other);
            expected.set(number, expected.set(other, model));
        } else if (kind == 4) {
            adoptAnother();
        } else if (kind < 300 || key == null) {
            set(database, model, name);
        } else {
            change(database, model, name, key);
        }
        if (random.nextInt(3) == 0) {
            keyspace.lazyFreeStep();
        }
        if (random.nextInt(2000) == 0) {
            keyspace.beginCompaction(false);
        }
        if (keyspace.isCompacting()) {
            keyspace.compact();
        }
        keyspace.endCommand();
    }

    private void set(Database database, Map<String, KeyState> model, String name) {
        String value = anyValue();
        long expireAt = random.nextInt(4) == 0 ? StoredKey.SAME_EXPIRY : anyTime();
        database.strings().set(ascii(name), ascii(value), expireAt);
        KeyState before = model.get(name);
        long kept = before == null ? StoredKey.NO_EXPIRY : before.expireAt;
        model.put(name, new KeyState(value, expireAt == StoredKey.SAME_EXPIRY ? kept : expireAt, encodingOf(value)));
    }

    private void change(Database database, Map<String, KeyState> model, String name, StoredKey key) {
        KeyState kept = Objects.requireNonNull(model.get(name), name);
        switch (random.nextInt(9)) {
            case 0, 1 -> {
                database.remove(key);
                model.remove(name);
            }
            case 2 -> {
                long time = random.nextLong(1L << 45);
                database.expireAt(key, time);
                model.put(name, new KeyState(kept.value, time, kept.encoding));
            }
            case 3 -> {
                database.persist(key);
                model.put(name, new KeyState(kept.value, StoredKey.NO_EXPIRY, kept.encoding));
            }
            case 4 -> write(database, model, name, key, kept);
            case 5 -> {
                long number = random.nextLong();
                if (database.strings().replaceNumber(key, number)) {
                    model.put(name, new KeyState(Long.toString(number), kept.expireAt, Encoding.INT));
                }
            }
            case 6 -> rename(database, model, name, key);
            case 7 -> move(database, model, name, key);
            default -> {
                int target = random.nextInt(DATABASES);
                String copy = anyKey();
                if (!copy.equals(name)) {
                    database.copy(key, keyspace.database(target), ascii(copy));
                    expected.get(target).put(copy, kept);
                }
            }
        }
    }

    private void write(Database database, Map<String, KeyState> model, String name, StoredKey key, KeyState kept) {
        String patch = "p".repeat(random.nextInt(50));
        int at = random.nextInt(4) > 0 ? kept.value.length() : random.nextInt(kept.value.length() + 20);
        database.strings().write(key, at, ascii("xx" + patch), 2, patch.length());
        StringBuilder value = new StringBuilder(kept.value);
        while (value.length() < at + patch.length()) {
            value.append('\0');
        }
        value.replace(at, at + patch.length(), patch);
        model.put(name, new KeyState(value.toString(), kept.expireAt, Encoding.RAW));
    }

    private void rename(Database database, Map<String, KeyState> model, String name, StoredKey key) {
        String other = anyKey();
        if (!model.containsKey(other)) {
            database.rename(key, ascii(other));
            model.put(other, Objects.requireNonNull(model.remove(name)));
        }
    }

    private void move(Database database, Map<String, KeyState> model, String name, StoredKey key) {
        int target = random.nextInt(DATABASES);
        if (!expected.get(target).containsKey(name)) {
            database.move(key, keyspace.database(target));
            expected.get(target).put(name, Objects.requireNonNull(model.remove(name)));
        }
    }

    private void adoptAnother() {
        Keyspace loaded = keyspace.blank();
        List<Map<String, KeyState>> contents = new ArrayList<>();
        for (int number = 0; number < DATABASES; number++) {
            contents.add(new HashMap<>());
            for (int i = random.nextInt(KEYS); i > 0; i--) {
                set(loaded.database(number), contents.get(number), anyKey());
                loaded.endCommand();
            }
        }
        if (random.nextBoolean()) {
            loaded.discard();
        } else {
            keyspace.adopt(loaded);
            expected.clear();
            expected.addAll(contents);
        }
    }

    /// Reads all keys through a `KeyspaceReader`, one map per database.
    static List<Map<String, KeyState>> readAll(DataReader data) {
        KeyspaceReader keyspace = new KeyspaceReader(data);
        List<Map<String, KeyState>> all = new ArrayList<>();
        for (int number = 0; number < keyspace.databases(); number++) {
            DatabaseReader database = keyspace.database(number);
            Map<String, KeyState> keys = new HashMap<>();
            int expiring = 0;
            for (StoredKey key = database.next(); key != null; key = database.next()) {
                expiring += key.hasExpiry() ? 1 : 0;
                requireSame("a key that comes twice", null, keys.put(text(key.bytes()), kept(key)));
            }
            requireSame("size", database.size(), (long) keys.size());
            requireSame("keys that expire", database.expiringSize(), expiring);
            all.add(keys);
        }
        return all;
    }

    private static void requireSame(String what, @Nullable Object wanted, @Nullable Object got) {
        if (!Objects.equals(wanted, got)) {
            throw new AssertionError(what + ": expected " + wanted + ", got " + got);
        }
    }

    /// Converts a stored key to its model form. Large strings are read in chunks, as when they are written to a file.
    static KeyState kept(StoredKey key) {
        StoredString string = key.string();
        byte[] value = new byte[string.length()];
        for (int at = 0; at < value.length; at += 10_000) {
            string.copyOut(at, value, at, Math.min(10_000, value.length - at));
        }
        return new KeyState(text(value), key.expireAtMillis(), key.encoding());
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
    }
}
