package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.memory.LittleEndian;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The command table. Looks up commands by the bytes of their name, ignoring case, without allocating a string.
public final class CommandTable {
    private static final int RECENT_BITS = 6;
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

    /// A cache of lookups, by the [packed][#pack] name as the client spelled it. It saves folding the case, and
    /// confines [#find] to the main thread.
    private final long[] recentNames = new long[1 << RECENT_BITS];

    private final @Nullable Command[] recent = new @Nullable Command[1 << RECENT_BITS];

    private final Map<String, Command> byName = new LinkedHashMap<>();
    private final Map<String, Command> renamed = new HashMap<>();
    private final List<DataType> dataTypes = new ArrayList<>();
    private @Nullable Command[] slots = new @Nullable Command[256];

    /// The name of the command in each hash table slot, after any `rename-command`.
    private byte[][] names = new byte[256][];

    /// Adds a command.
    ///
    /// @throws IllegalStateException if the name is already registered
    public CommandTable add(Command command) {
        if (byName.put(command.spec().name(), command) != null) {
            throw new IllegalStateException(
                    "two commands are named " + command.spec().name());
        }
        if (byName.size() * 4 > slots.length) {
            placeAll(slots.length * 2);
        } else {
            Arrays.fill(recentNames, 0);
            place(command.spec().name(), command);
        }
        return this;
    }

    /// Adds the commands of a data type, and marks them as its own.
    public CommandTable add(DataType type) {
        CommandTable ofType = new CommandTable();
        type.register(ofType);
        for (Command command : ofType.byName.values()) {
            command.spec().belongTo(type);
            add(command);
        }
        dataTypes.add(type);
        return this;
    }

    /// The data types whose commands were added, which clients see as modules.
    public List<DataType> dataTypes() {
        return List.copyOf(dataTypes);
    }

    /// Applies `rename-command`. Clients can no longer use the old name, but commands replicated from the master
    /// can.
    ///
    /// @param from the lower-case name of an existing command
    /// @param to an unused lower-case name; empty to hide the command from clients
    public void rename(String from, String to) {
        Command command = Objects.requireNonNull(byName.remove(from), from);
        renamed.put(from, command);
        if (!to.isEmpty()) {
            byName.put(to, command);
        }
        placeAll(slots.length);
    }

    private void placeAll(int length) {
        slots = new @Nullable Command[length];
        names = new byte[length][];
        Arrays.fill(recentNames, 0);
        byName.forEach(this::place);
    }

    private void place(String commandName, Command command) {
        byte[] name = commandName.getBytes(StandardCharsets.UTF_8);
        int slot = hash(name, 0, name.length) & (slots.length - 1);
        while (slots[slot] != null) {
            slot = (slot + 1) & (slots.length - 1);
        }
        slots[slot] = command;
        names[slot] = name;
    }

    /// The command that a request names; null if there is none.
    public @Nullable Command find(Request request) {
        byte[] buffer = request.buffer();
        int offset = request.offset(0);
        int length = request.length(0);
        long packed = pack(buffer, offset, length);
        if (packed == 0) {
            return find(buffer, offset, length);
        }
        int index = (int) ((packed * HASH_MULTIPLIER) >>> (Long.SIZE - RECENT_BITS));
        if (recentNames[index] != packed) {
            recentNames[index] = packed;
            recent[index] = find(buffer, offset, length);
        }
        return recent[index];
    }

    /// Packs a short name and its length into a number. Returns 0 if that takes more than one read.
    private static long pack(byte[] buffer, int offset, int length) {
        if (length == 0 || length >= Long.BYTES || offset > buffer.length - Long.BYTES) {
            return 0;
        }
        return (LittleEndian.getLong(buffer, offset) << (Long.SIZE - length * Byte.SIZE)) | length;
    }

    private @Nullable Command find(byte[] buffer, int offset, int length) {
        int slot = hash(buffer, offset, length) & (slots.length - 1);
        for (Command command = slots[slot]; command != null; command = slots[slot]) {
            if (isName(names[slot], buffer, offset, length)) {
                return command;
            }
            slot = (slot + 1) & (slots.length - 1);
        }
        return null;
    }

    /// Looks up a command from the replication stream, which uses the names before `rename-command`; null if unknown.
    public @Nullable Command findByOriginalName(Request request) {
        Command command = find(request);
        return command == null ? renamed.get(Ascii.lowerCase(request.text(0))) : command;
    }

    /// Looks up a command by its lower-case name; null if unknown.
    public @Nullable Command command(String name) {
        return byName.get(name);
    }

    /// The metadata of the command with this lower-case name; null if unknown.
    public @Nullable CommandSpec named(String name) {
        Command command = byName.get(name);
        return command == null ? null : command.spec();
    }

    /// Whether a command was registered under this name, even if `rename-command` has renamed or hidden it.
    boolean hasByAnyName(String name) {
        Command found = renamed.getOrDefault(name, byName.get(name));
        return found != null && found.spec().name().equals(name);
    }

    public Collection<CommandSpec> all() {
        return byName.values().stream().map(Command::spec).toList();
    }

    private static int hash(byte[] bytes, int offset, int length) {
        int hash = length;
        for (int i = 0; i < length; i++) {
            // `| 0x20` makes the hash case-insensitive. It also alters non-letters, which can only cause collisions.
            hash = hash * 31 + (bytes[offset + i] | 0x20);
        }
        return hash ^ (hash >>> 15);
    }

    private static boolean isName(byte[] name, byte[] buffer, int offset, int length) {
        if (name.length != length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            byte b = buffer[offset + i];
            if (name[i] != (b >= 'A' && b <= 'Z' ? b + 32 : b)) {
                return false;
            }
        }
        return true;
    }
}
