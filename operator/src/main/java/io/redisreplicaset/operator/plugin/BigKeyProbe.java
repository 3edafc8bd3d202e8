package io.redisreplicaset.operator.plugin;

import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the keys of one data node that take the most memory, with a paced SCAN.
///
/// No command walks a value: MEMORY USAGE samples a few elements, and a length is stored. None changes a key's LRU or
/// LFU data either.
final class BigKeyProbe {
    /// Together these limit the scan to 50,000 keys per second, in bursts of about a millisecond.
    private static final int BATCH_KEYS = 500;

    private static final Duration BATCH_PAUSE = Duration.ofMillis(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /// A histogram from this long before the probe still counts as current.
    private static final long MAX_EARLIER_MILLIS = 1000;

    private static final Pattern DATABASE = Pattern.compile("db(\\d{1,9}):keys=(\\d{1,18})\\b.*");
    private static final Pattern HISTOGRAM = Pattern.compile("db\\d+_distrib_([a-z]+)_[a-z]+");
    private static final Pattern BIN = Pattern.compile("(\\d{1,3})([KMG]?)=(\\d{1,18})");

    private static final Map<String, String> LENGTH_COMMANDS = Map.of(
            "string", "STRLEN", "list", "LLEN", "set", "SCARD", "zset", "ZCARD", "hash", "HLEN", "stream", "XLEN");

    /// @param key safe to print, as is `type`
    /// @param length bytes of a string, elements of a collection; empty for other types, or if the key has changed
    record BigKey(String node, int database, String key, String type, long bytes, OptionalLong length) {}

    /// How many keys of a type have a length from `minLength` to below twice that.
    record Bin(String type, long minLength, long keys) {}

    record Sizes(List<BigKey> biggest, List<Bin> bins, List<String> notes) {}

    private static final class Candidate {
        final byte[] name;
        final long bytes;

        Candidate(byte[] name, long bytes) {
            this.name = name;
            this.bytes = bytes;
        }
    }

    private final PacedNode node;
    private final int count;
    private final long startNanos;
    private final long deadlineNanos;
    private final List<String> notes = new ArrayList<>();
    private long scannedKeys;
    private boolean isCutShort;

    BigKeyProbe(PacedNode node, int seconds, int count) {
        this.node = node;
        this.count = count;
        this.startNanos = node.nanos();
        this.deadlineNanos = startNanos + Duration.ofSeconds(seconds).toNanos();
    }

    /// @param isShard whether the data node is in cluster mode, where a replica redirects reads by default
    Sizes measure(boolean isShard) throws IOException, InterruptedException {
        node.call("CLIENT", "NO-TOUCH", "ON").text();
        if (isShard) {
            node.call("READONLY").text();
        }
        // The first request starts the data node's own scan, which then runs beside this one.
        Map<String, String> histograms = node.info("keysizes");
        List<BigKey> biggest = new ArrayList<>();
        long keys = 0;
        for (Map.Entry<String, String> line : node.info("keyspace").entrySet()) {
            Matcher database = DATABASE.matcher(line.getKey() + ":" + line.getValue());
            if (database.matches()) {
                keys += Long.parseLong(database.group(2));
                biggest.addAll(biggestOf(Integer.parseInt(database.group(1))));
            }
        }
        if (isCutShort) {
            notes.add("the scan covered " + scannedKeys + " of " + keys
                    + " keys, so bigger ones may exist. Raise --scan-seconds");
        }
        return new Sizes(biggest, bins(awaitCurrent(histograms)), notes);
    }

    private boolean isLate() {
        return node.nanos() - deadlineNanos >= 0;
    }

    private List<BigKey> biggestOf(int database) throws IOException, InterruptedException {
        if (database != 0) {
            node.call("SELECT", String.valueOf(database)).text();
        }
        List<BigKey> keys = new ArrayList<>();
        for (Candidate candidate : scan()) {
            PodReply type =
                    node.pipeline(List.of(withKey(candidate.name, "TYPE"))).getFirst();
            if (!hasLeft(type) && !type.text().equals("none")) {
                keys.add(new BigKey(
                        node.name(),
                        database,
                        TerminalText.key(candidate.name),
                        TerminalText.key(type.bytes()),
                        candidate.bytes,
                        lengthOf(candidate.name, type.text())));
            }
        }
        return keys;
    }

    private OptionalLong lengthOf(byte[] name, String type) throws IOException, InterruptedException {
        String command = LENGTH_COMMANDS.get(type);
        return command != null
                        && node.pipeline(List.of(withKey(name, command))).getFirst()
                                instanceof PodReply.Numeric(long value)
                ? OptionalLong.of(value)
                : OptionalLong.empty();
    }

    /// Each round trip measures one batch and fetches the next.
    private List<Candidate> scan() throws IOException, InterruptedException {
        List<Candidate> biggest = new ArrayList<>();
        Optional<String> cursor = Optional.of("0");
        List<PodReply> batch = List.of();
        while (cursor.isPresent() || !batch.isEmpty()) {
            if (cursor.isPresent() && isLate()) {
                isCutShort = true;
                cursor = Optional.empty();
                continue;
            }
            List<List<byte[]>> commands = new ArrayList<>();
            for (PodReply name : batch) {
                commands.add(withKey(name.bytes(), "MEMORY", "USAGE"));
            }
            cursor.ifPresent(
                    at -> commands.add(PodConnection.command("SCAN", at, "COUNT", String.valueOf(BATCH_KEYS))));
            List<PodReply> replies = node.pipeline(commands);
            for (int i = 0; i < batch.size(); i++) {
                if (!hasLeft(replies.get(i))) {
                    offer(biggest, batch.get(i).bytes(), replies.get(i).number());
                }
            }
            scannedKeys += batch.size();
            batch = List.of();
            if (cursor.isPresent()) {
                List<PodReply> page = replies.getLast().elements();
                if (page.size() != 2) {
                    throw new ProtocolException("SCAN: expected a cursor and keys, got " + page.size() + " values");
                }
                cursor = Optional.of(page.getFirst().text()).filter(next -> !next.equals("0"));
                batch = page.getLast().elements();
                node.pause(BATCH_PAUSE);
            }
        }
        return biggest;
    }

    /// Whether the key was deleted since the SCAN, or its slot is moving to another shard.
    private static boolean hasLeft(PodReply reply) {
        return reply instanceof PodReply.Absent
                || (reply instanceof PodReply.Failure(String error)
                        && (error.startsWith("MOVED ") || error.startsWith("TRYAGAIN ")));
    }

    /// SCAN may return a key twice.
    private void offer(List<Candidate> biggest, byte[] name, long bytes) {
        if (biggest.size() < count || bytes > biggest.getLast().bytes) {
            biggest.removeIf(each -> Arrays.equals(each.name, name));
            biggest.add(new Candidate(name, bytes));
            biggest.sort(Comparator.comparingLong(each -> -each.bytes));
            biggest.subList(Math.min(count, biggest.size()), biggest.size()).clear();
        }
    }

    private static List<byte[]> withKey(byte[] name, String... command) {
        List<byte[]> words = new ArrayList<>(PodConnection.command(command));
        words.add(name);
        return words;
    }

    /// Polls `INFO keysizes` until it is from this probe's time, or the deadline has passed.
    private Map<String, String> awaitCurrent(Map<String, String> first) throws IOException, InterruptedException {
        if (!first.containsKey("keysizes_age_ms")) {
            notes.add("key lengths need a data node image newer than 0.4.0");
            return Map.of();
        }
        Map<String, String> section =
                ageMillis(first) >= 0 && ageMillis(first) <= MAX_EARLIER_MILLIS ? first : node.info("keysizes");
        while (!isCurrent(section) && !isLate()) {
            node.pause(POLL_INTERVAL);
            section = node.info("keysizes");
        }
        if (ageMillis(section) < 0) {
            notes.add("it is still counting key lengths. Run the command again to include them");
        } else if (!isCurrent(section)) {
            notes.add("its key lengths are " + ageMillis(section) / 1000 + " s old");
        }
        return section;
    }

    private boolean isCurrent(Map<String, String> section) {
        long age = ageMillis(section);
        return age >= 0 && age <= (node.nanos() - startNanos) / 1_000_000 + MAX_EARLIER_MILLIS;
    }

    /// -1 before the first complete scan.
    private static long ageMillis(Map<String, String> section) {
        String age = section.getOrDefault("keysizes_age_ms", "");
        return age.matches("\\d{1,18}") ? Long.parseLong(age) : -1;
    }

    private static List<Bin> bins(Map<String, String> section) {
        List<Bin> bins = new ArrayList<>();
        section.forEach((field, value) -> {
            Matcher type = HISTOGRAM.matcher(field);
            if (type.matches()) {
                BIN.matcher(value).results().forEach(bin -> {
                    int shift = bin.group(2).isEmpty() ? 0 : 10 * (1 + "KMG".indexOf(bin.group(2)));
                    bins.add(new Bin(
                            type.group(1), Long.parseLong(bin.group(1)) << shift, Long.parseLong(bin.group(3))));
                });
            }
        });
        return bins;
    }
}
