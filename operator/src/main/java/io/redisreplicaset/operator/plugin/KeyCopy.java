package io.redisreplicaset.operator.plugin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Copies keys between two sets with `DUMP` and `RESTORE`, in every database, with their absolute expiry times. No
/// client may write to the source. Each key is written atomically, so a copy can be interrupted and repeated.
final class KeyCopy {
    private static final String SCAN_COUNT = "1000";

    /// Bounds the values in the plugin's memory. A larger key is copied alone.
    private static final long MAX_BATCH_BYTES = 4 << 20;

    private static final int MAX_SHOWN_KEY_BYTES = 200;

    /// @param kept keys that the destination already had
    /// @param expired keys that expired between the scan and their copy
    record Counts(long written, long kept, long expired) {
        long total() {
            return written + kept + expired;
        }
    }

    private final ShardMasters from;
    private final ShardMasters to;
    private final boolean allowsEvictions;
    private final RestoreProgress progress;
    private final long evictedBefore;
    private long written;
    private long kept;
    private long expired;
    private long deleted;

    KeyCopy(ShardMasters from, ShardMasters to, boolean allowsEvictions, RestoreProgress progress) throws IOException {
        this.from = from;
        this.to = to;
        this.allowsEvictions = allowsEvictions;
        this.progress = progress;
        evictedBefore = to.evictedKeys();
    }

    Counts copy(String pattern, boolean replaces) throws PluginException, IOException {
        progress.report("Copying keys to " + to.name());
        for (int database : from.databases()) {
            from.select(database);
            to.select(database);
            for (PodConnection source : from.all()) {
                scan(source, pattern, keys -> copyPage(source, keys, replaces));
            }
        }
        long evicted = checkEvictions();
        if (evicted > 0) {
            progress.report(to.name() + " has evicted " + keys(evicted) + " meanwhile");
        }
        return new Counts(written, kept, expired);
    }

    /// Fails if the user lacks a command that [#mirror] needs. A transaction checks them without running any.
    void checkMayMirror() throws PluginException, IOException {
        PodConnection master = to.all().getFirst();
        master.call("MULTI").text();
        List<PodReply> replies = master.pipeline(Stream.of(
                        "SCAN 0",
                        "SELECT 0",
                        "UNLINK key",
                        "RESTORE key 0 value",
                        "FUNCTION RESTORE value",
                        "WAIT 0 0",
                        "DISCARD")
                .map(line -> PodConnection.command(line.split(" ", -1)))
                .toList());
        for (PodReply reply : replies) {
            if (reply instanceof PodReply.Failure(String error) && error.startsWith("NOPERM")) {
                throw new PluginException(master.pod() + " replied " + error + ". Name another user with --user");
            }
        }
    }

    /// Fails if the source's data exceeds the destination's `maxmemory`, which [#mirror] finds only after it deletes.
    void checkFits() throws PluginException, IOException {
        if (allowsEvictions) {
            return;
        }
        List<ShardMemory> sources = from.memory();
        for (ShardMemory shard : to.memory()) {
            Optional<String> shortage = shard.shortage(sources);
            if (shortage.isPresent()) {
                throw new PluginException(shortage.get() + ". Give " + to.name()
                        + " more memory or, if its maxmemory-policy evicts keys, add --allow-evictions");
            }
        }
    }

    /// Gives the destination exactly the source's keys and functions. It sends no `FLUSHALL`, which would hide keys
    /// that both have, and become the archive's last flush.
    Counts mirror() throws PluginException, IOException {
        // The first pass frees memory. The second deletes the keys that have expired in the source in between.
        deleteOthers();
        Counts counts = copy("*", /* replaces= */ true);
        deleteOthers();
        for (PodConnection master : to.all()) {
            byte[] functions =
                    from.ownerOf(to.firstSlot(master)).call("FUNCTION", "DUMP").bytes();
            master.call(List.of(word("FUNCTION"), word("RESTORE"), functions, word("FLUSH")))
                    .text();
        }
        progress.report("Wrote " + keys(written) + " and deleted " + keys(deleted));
        return counts;
    }

    private void deleteOthers() throws PluginException, IOException {
        for (int database : to.databases()) {
            from.select(database);
            to.select(database);
            for (PodConnection master : to.all()) {
                scan(master, "*", keys -> deleteOthers(master, keys));
            }
        }
    }

    private void deleteOthers(PodConnection master, List<byte[]> keys) throws IOException {
        List<List<byte[]>> deletions = new ArrayList<>();
        List<PodReply> present = route(from, commands("EXISTS", keys));
        for (int i = 0; i < keys.size(); i++) {
            if (present.get(i).number() == 0) {
                deletions.add(List.of(word("UNLINK"), keys.get(i)));
            }
        }
        for (PodReply reply : master.pipeline(deletions)) {
            deleted += reply.number();
        }
        progress.count("Deleted " + keys(deleted) + " that the restored data lacks");
    }

    @FunctionalInterface
    private interface Page {
        void accept(List<byte[]> keys) throws PluginException, IOException;
    }

    private static void scan(PodConnection master, String pattern, Page page) throws PluginException, IOException {
        String cursor = "0";
        do {
            List<PodReply> reply = master.call("SCAN", cursor, "MATCH", pattern, "COUNT", SCAN_COUNT)
                    .elements();
            cursor = reply.getFirst().text();
            List<byte[]> keys = new ArrayList<>();
            for (PodReply key : reply.getLast().elements()) {
                keys.add(key.bytes());
            }
            if (!keys.isEmpty()) {
                page.accept(keys);
            }
        } while (!cursor.equals("0"));
    }

    private void copyPage(PodConnection source, List<byte[]> keys, boolean replaces)
            throws PluginException, IOException {
        List<PodReply> sizes = source.pipeline(keys.stream()
                .map(key -> List.of(word("MEMORY"), word("USAGE"), key))
                .toList());
        int first = 0;
        long bytes = 0;
        for (int i = 0; i < keys.size(); i++) {
            long size =
                    sizes.get(i) instanceof PodReply.Absent ? 0 : sizes.get(i).number();
            if (i > first && bytes + size > MAX_BATCH_BYTES) {
                copyBatch(source, keys.subList(first, i), replaces);
                first = i;
                bytes = 0;
            }
            bytes += size;
        }
        copyBatch(source, keys.subList(first, keys.size()), replaces);
    }

    private void copyBatch(PodConnection source, List<byte[]> keys, boolean replaces)
            throws PluginException, IOException {
        List<List<byte[]>> reads = new ArrayList<>(commands("DUMP", keys));
        reads.addAll(commands("PEXPIRETIME", keys));
        List<PodReply> values = source.pipeline(reads);
        List<List<byte[]>> writes = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            // PEXPIRETIME is -1 without a TTL, and -2 if the key is gone.
            long expiry = values.get(keys.size() + i).number();
            if (expiry < -1 || values.get(i) instanceof PodReply.Absent) {
                expired++;
                continue;
            }
            List<byte[]> write = new ArrayList<>(List.of(
                    word("RESTORE"),
                    keys.get(i),
                    word(String.valueOf(Math.max(0, expiry))),
                    values.get(i).bytes(),
                    word("ABSTTL")));
            if (replaces) {
                write.add(word("REPLACE"));
            }
            writes.add(write);
        }
        List<PodReply> replies = route(to, writes);
        for (int i = 0; i < writes.size(); i++) {
            if (!(replies.get(i) instanceof PodReply.Failure(String error))) {
                written++;
            } else if (error.startsWith("BUSYKEY")) {
                kept++;
            } else {
                throw new PluginException(
                        to.name() + " refused the key " + quote(writes.get(i).get(1)) + ": " + error
                                + (error.startsWith("NOPERM") ? ". Name another user with --user" : ""));
            }
        }
        checkEvictions();
        progress.count("Copied " + keys(written) + (kept == 0 ? "" : ", and kept " + keys(kept)));
    }

    /// An eviction may take a restored key, or one that should stay.
    private long checkEvictions() throws PluginException, IOException {
        long evicted = to.evictedKeys() - evictedBefore;
        if (evicted > 0 && !allowsEvictions) {
            throw new PluginException(to.name() + " has reached maxmemory, and evicted " + keys(evicted)
                    + ". Give it more memory, or add --allow-evictions");
        }
        return evicted;
    }

    /// Sends each command to the master of its key, which is its second word. The replies are in the commands' order.
    private static List<PodReply> route(ShardMasters masters, List<List<byte[]>> commands) throws IOException {
        Map<PodConnection, List<Integer>> indexes = IntStream.range(0, commands.size())
                .boxed()
                .collect(Collectors.groupingBy(
                        i -> masters.ownerOf(commands.get(i).get(1))));
        List<PodReply> replies = new ArrayList<>(Collections.nCopies(commands.size(), new PodReply.Absent()));
        for (Map.Entry<PodConnection, List<Integer>> each : indexes.entrySet()) {
            Iterator<PodReply> own = each.getKey()
                    .pipeline(each.getValue().stream().map(commands::get).toList())
                    .iterator();
            each.getValue().forEach(i -> replies.set(i, own.next()));
        }
        return replies;
    }

    private static List<List<byte[]>> commands(String name, List<byte[]> keys) {
        return keys.stream().map(key -> List.of(word(name), key)).toList();
    }

    private static byte[] word(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String keys(long count) {
        return count + (count == 1 ? " key" : " keys");
    }

    /// Escapes all but printable ASCII, so that a key cannot control the terminal.
    static String quote(byte[] key) {
        StringBuilder text = new StringBuilder("\"");
        for (int i = 0; i < Math.min(key.length, MAX_SHOWN_KEY_BYTES); i++) {
            boolean isPlain = key[i] >= ' ' && key[i] <= '~' && key[i] != '"' && key[i] != '\\';
            text.append(
                    isPlain
                            ? Character.toString(key[i])
                            : "\\x" + HexFormat.of().toHexDigits(key[i]));
        }
        return text + (key.length > MAX_SHOWN_KEY_BYTES ? "\"..." : "\"");
    }
}
