package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.sharding.ShardRecord;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.topology.model.NetworkDeadlines;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// Backs up all shards as of one instant.
///
/// ```
///   prepare all ──► hold all ──► begin all snapshots ──► release all ──► confirm all ──► upload each ──► manifest
///                   └────────────── writes are paused ─────────────┘
/// ```
///
/// All masters are paused from the last hold to the first release, and each snapshot has its master's data of that
/// interval. The snapshots wait on the data nodes' disks and are uploaded one at a time, so the Job's memory does not
/// depend on the number of shards.
///
/// @param executor runs a step on all shards at once, so that the pause does not grow with their number
public record ConsistentCut(
        List<Connector> connectors, Executor executor, LongSupplier nanoTime, FirstConnection.Pause pause) {
    /// How often one Job may pause writes.
    static final int MAX_CUTS = 5;

    /// How long to wait for running migrations, cleanups and snapshots to end.
    static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(5);

    static final Duration CONFIRM_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// Opens new connections to one shard.
    interface Connector {
        CutShard open() throws IOException;
    }

    private interface Check {
        Optional<String> obstacle(CutShard shard) throws IOException, InterruptedException;
    }

    /// Returns the total size of the RDB files and the checksum of the manifest, which is written to `path`.
    TransferResult saveTo(BackupFiles backups, String path) throws IOException, InterruptedException {
        for (int cuts = 1; ; cuts++) {
            List<CutShard> shards = new ArrayList<>();
            try {
                for (Connector connector : connectors) {
                    shards.add(connector.open());
                }
                return upload(shards, cut(shards), backups, path);
            } catch (CutShard.TryAgain voided) {
                if (cuts == MAX_CUTS) {
                    throw new IOException(
                            "no consistent cut in " + cuts + " tries: " + voided.getMessage() + " ("
                                    + NetworkDeadlines.ADVICE + ")",
                            voided);
                }
            } finally {
                shards.forEach(CutShard::close);
            }
        }
    }

    private List<ShardRecord> cut(List<CutShard> shards) throws IOException, InterruptedException {
        awaitAll(shards, CutShard::prepare, PREPARE_TIMEOUT);
        ShardRecord[] held = new ShardRecord[shards.size()];
        Parallel.run(executor, shards.size(), i -> held[i] = shards.get(i).hold());
        Parallel.run(executor, shards.size(), i -> shards.get(i).beginSnapshot());
        Parallel.run(executor, shards.size(), i -> shards.get(i).release());
        List<ShardRecord> records = List.of(held);
        requireRestorable(records);
        awaitAll(shards, CutShard::confirm, CONFIRM_TIMEOUT);
        return records;
    }

    private void awaitAll(List<CutShard> shards, Check check, Duration timeout)
            throws IOException, InterruptedException {
        long deadline = nanoTime.getAsLong() + timeout.toNanos();
        while (true) {
            List<String> obstacles = new ArrayList<>();
            for (CutShard shard : shards) {
                check.obstacle(shard).ifPresent(obstacles::add);
            }
            if (obstacles.isEmpty()) {
                return;
            }
            if (nanoTime.getAsLong() - deadline >= 0) {
                throw new IOException("gave up after " + timeout.toSeconds() + " s: " + obstacles.getFirst());
            }
            pause.of(POLL_INTERVAL);
        }
    }

    /// A restore finds the owners by following the records from shard 0. So besides covering each slot once, the
    /// backup needs every shard that a record names, even one that has since given all its slots away.
    public static void requireRestorable(List<ShardRecord> records) throws IOException {
        Set<Integer> missing = new TreeSet<>(Set.of(0));
        records.forEach(record -> missing.addAll(record.layout().shards()));
        records.forEach(record -> missing.remove(record.shard()));
        if (!missing.isEmpty()) {
            throw new IOException("the set was resharded after the attempt began, which lacks the shards " + missing);
        }
        long term = records.getFirst().term();
        if (!records.stream().allMatch(record -> record.isActiveIn(term))
                || !BackupManifest.coverEachSlotOnce(
                        records.stream().map(ConsistentCut::ownSlots).toList())) {
            throw new CutShard.TryAgain("the shards disagree about the owners of the slots");
        }
    }

    private static SlotRanges ownSlots(ShardRecord record) {
        return record.layout().slotsOf(record.shard());
    }

    private static TransferResult upload(
            List<CutShard> shards, List<ShardRecord> records, BackupFiles backups, String path) throws IOException {
        List<BackupManifest.Entry> entries = new ArrayList<>();
        for (int i = 0; i < shards.size(); i++) {
            String file = BackupManifest.filePath(path, i);
            TransferResult saved = shards.get(i).saveTo(backups, file);
            ShardRecord record = records.get(i);
            entries.add(new BackupManifest.Entry(record.shard(), BackupFiles.fileName(file), saved, ownSlots(record)));
        }
        TransferResult saved = backups.save(path, new BackupManifest(entries));
        long bytes =
                entries.stream().mapToLong(entry -> entry.content().bytes()).sum();
        return new TransferResult(bytes, saved.sha256());
    }
}
