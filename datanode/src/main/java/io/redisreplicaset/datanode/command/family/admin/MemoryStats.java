package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.stats.MemoryUsage;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.FloatText;

/// MEMORY STATS: a breakdown of memory usage, with Redis's field names.
final class MemoryStats {
    private final MapWriter fields;

    private MemoryStats(RespWriter reply) {
        this.fields = new MapWriter(reply);
    }

    static void reply(Invocation in) {
        MemoryStats stats = new MemoryStats(in.reply());
        MemoryUsage memoryUsage = in.node().control().memory();
        stats.parts(
                memoryUsage,
                in.node().scripts().cache().bytes(),
                in.node().functions().libraries().heapBytes());
        stats.data(memoryUsage, in.node().keyspace());
        stats.allocator(memoryUsage);
        stats.fields.end();
    }

    private void parts(MemoryUsage memoryUsage, long scriptBytes, long functionBytes) {
        add("peak.allocated", memoryUsage.peak());
        add("total.allocated", memoryUsage.used());
        add("startup.allocated", memoryUsage.startup());
        add("replication.backlog", memoryUsage.backlog());
        add("clients.slaves", memoryUsage.replicas());
        add("clients.normal", memoryUsage.clients());
        add("cluster.links", 0);
        add("aof.buffer", memoryUsage.aofBuffer());
        add("lua.caches", scriptBytes);
        add("functions.caches", functionBytes);
    }

    private void data(MemoryUsage memoryUsage, Keyspace keyspace) {
        for (Database database : keyspace.databases()) {
            if (database.isUsed()) {
                MapWriter tables = new MapWriter(fields.field("db." + database.index()));
                tables.integer("overhead.hashtable.main", database.tableBytes());
                tables.integer("overhead.hashtable.expires", database.expiryBytes());
                tables.integer("overhead.hashtable.slot-to-keys", 0);
                tables.end();
            }
        }
        long keys = keyspace.size();
        add("overhead.db.hashtable.lut", memoryUsage.tables());
        // Tables grow in place, so there is never a second one to rehash into.
        add("overhead.db.hashtable.rehashing", 0);
        add("overhead.total", memoryUsage.overhead());
        add("db.dict.rehashing.count", 0);
        add("keys.count", keys);
        add("keys.bytes-per-key", keys == 0 ? 0 : Math.max(0, memoryUsage.used() - memoryUsage.startup()) / keys);
        add("dataset.bytes", memoryUsage.dataset());
        add("dataset.percentage", memoryUsage.datasetPercent());
        add("peak.percentage", memoryUsage.peakPercent());
    }

    private void allocator(MemoryUsage memoryUsage) {
        add("allocator.allocated", memoryUsage.allocated());
        add("allocator.active", memoryUsage.active());
        add("allocator.resident", memoryUsage.resident());
        add("allocator.muzzy", 0);
        add("allocator-fragmentation.ratio", MemoryUsage.ratio(memoryUsage.active(), memoryUsage.allocated()));
        add("allocator-fragmentation.bytes", memoryUsage.active() - memoryUsage.allocated());
        add("allocator-rss.ratio", MemoryUsage.ratio(memoryUsage.resident(), memoryUsage.active()));
        add("allocator-rss.bytes", memoryUsage.resident() - memoryUsage.active());
        add("rss-overhead.ratio", MemoryUsage.ratio(memoryUsage.process(), memoryUsage.resident()));
        add("rss-overhead.bytes", memoryUsage.process() - memoryUsage.resident());
        add("fragmentation", MemoryUsage.ratio(memoryUsage.process(), memoryUsage.used()));
        add("fragmentation.bytes", memoryUsage.process() - memoryUsage.used());
    }

    private void add(String name, long value) {
        fields.integer(name, value);
    }

    private void add(String name, double value) {
        fields.field(name).decimal(FloatText.text(value));
    }
}
