package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.WriteFootprint;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.extended.InvalidValueException;
import org.jspecify.annotations.Nullable;

/// Estimates the memory of a client's write, so that it can wait for a snapshot or for eviction instead of aborting
/// the one or being refused.
final class FilterFootprint {
    private final FilterDefaults defaults;
    private final Database database;
    private final Request request;
    private final @Nullable StoredKey key;

    private FilterFootprint(Settings settings, Database database, Request request) {
        this.defaults = FilterDefaults.ofClient(settings);
        this.database = database;
        this.request = request;
        this.key = database.find(request.buffer(), request.offset(1), request.length(1));
    }

    static WriteFootprint of(Settings settings, Database database, CommandSpec spec, Request request) {
        try {
            return new FilterFootprint(settings, database, request).of(spec.name());
        } catch (ErrorReply | InvalidValueException _) {
            return WriteFootprint.NONE; // the command will fail
        }
    }

    private WriteFootprint of(String command) {
        return switch (command) {
            case "bf.add", "bf.madd" -> ofAddition(FilterOptions.none(request));
            case "bf.insert" -> ofAddition(FilterOptions.ofInsert(request));
            case "bf.reserve" ->
                key != null
                        ? WriteFootprint.NONE
                        : ofCreation(FilterOptions.ofReserve(request, defaults).header(defaults));
            case "bf.loadchunk" ->
                key != null
                        ? new WriteFootprint(0, request.length(3))
                        : ofCreation(FilterHeader.parse(request.view(3)));
            default -> throw new IllegalStateException(command + " is no write of a Bloom filter");
        };
    }

    private static WriteFootprint ofCreation(FilterHeader header) {
        return new WriteFootprint(storable(header.bitmapBytes()), 0);
    }

    /// Each hash of each item may change another copy-on-write block.
    private WriteFootprint ofAddition(FilterOptions options) {
        if (key == null) {
            return options.mayCreate() ? ofCreation(options.header(defaults)) : WriteFootprint.NONE;
        }
        if (!(key.isCollection() && database.collection(key) instanceof BloomFilter filter)) {
            return WriteFootprint.NONE;
        }
        FilterReader reader = filter.reader();
        int items = request.count() - options.firstItem();
        int last = reader.count() - 1;
        long blocks = Math.min(items, reader.freeCapacity()) * reader.hashes(last);
        long addedBytes = 0;
        for (FilterHeader.SubFilter each : Insertion.growthFor(reader, items)) {
            addedBytes += each.shape().bytes();
        }
        return new WriteFootprint(
                storable(addedBytes),
                Math.min(
                        blocks * Memory.COPY_ON_WRITE_BYTES, reader.bitmap(last).bytes()));
    }

    /// A size that will be refused anyway is not worth waiting for.
    private static long storable(long bytes) {
        return bytes <= Shape.MAX_BYTES ? bytes : 0;
    }
}
