package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.sharding.SlotRanges;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The list of the RDB files in a sharded set's backup. See `docs/development/shard-protocol.md` for the format.
record BackupManifest(List<Entry> entries) {
    /// More than the manifest of the most fragmented layout needs.
    static final int MAX_BYTES = 1 << 20;

    private static final String HEADER = "rrs-backup 1\n";
    private static final Pattern SHARD_LINE =
            Pattern.compile("shard ([0-9]{1,2}) (\\w[-\\w.]*) ([0-9]{1,18}) ([0-9a-f]{64}) (\\S+)( .*)?");

    /// One shard's RDB file.
    ///
    /// @param file its name in the manifest's directory, so that a backup can be moved
    record Entry(int shard, String file, TransferResult content, SlotRanges slots) {
        String pathBeside(String manifestPath) {
            return manifestPath.substring(0, manifestPath.lastIndexOf('/') + 1) + file;
        }
    }

    BackupManifest {
        entries = List.copyOf(entries);
        if (entries.stream().map(Entry::shard).distinct().count() != entries.size()
                || !coverEachSlotOnce(entries.stream().map(Entry::slots).toList())) {
            throw new IllegalArgumentException("expected one file per shard, and each slot in exactly one file");
        }
    }

    static boolean coverEachSlotOnce(List<SlotRanges> all) {
        SlotRanges union = new SlotRanges(
                all.stream().flatMap(slots -> slots.ranges().stream()).toList());
        return union.size() == SlotRanges.SLOT_COUNT
                && all.stream().mapToInt(SlotRanges::size).sum() == SlotRanges.SLOT_COUNT;
    }

    /// The path of an RDB file. The files are numbered without gaps in the order of their upload, so that those of
    /// a failed attempt can be found without a manifest.
    static String filePath(String manifestPath, int number) {
        return manifestPath.substring(0, manifestPath.lastIndexOf('.')) + "." + number + ".rdb";
    }

    /// Parses a manifest, and ignores lines of unknown kinds.
    ///
    /// @throws IllegalArgumentException if it is malformed or incomplete
    static BackupManifest parse(String text) {
        if (!text.startsWith(HEADER)) {
            throw new IllegalArgumentException("expected the first line '" + HEADER.strip() + "'");
        }
        return new BackupManifest(text.lines()
                .filter(line -> line.startsWith("shard "))
                .map(BackupManifest::entry)
                .toList());
    }

    private static Entry entry(String line) {
        Matcher words = SHARD_LINE.matcher(line);
        if (!words.matches()) {
            throw new IllegalArgumentException("expected 'shard index file bytes sha256 slots', got '" + line + "'");
        }
        TransferResult content = new TransferResult(Long.parseLong(words.group(3)), words.group(4));
        return new Entry(Integer.parseInt(words.group(1)), words.group(2), content, SlotRanges.parse(words.group(5)));
    }

    Optional<Entry> ofShard(int shard) {
        return entries.stream().filter(entry -> entry.shard == shard).findFirst();
    }

    String text() {
        return entries.stream()
                .map(entry -> "shard " + entry.shard + " " + entry.file + " " + entry.content.bytes() + " "
                        + entry.content.sha256() + " " + entry.slots + "\n")
                .collect(Collectors.joining("", HEADER, ""));
    }
}
