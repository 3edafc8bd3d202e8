package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.stats.MemoryUsage;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.FloatText;

/// MEMORY STATS: a breakdown of memory usage, with Redis's field names.
final class MemoryStats {
    private final RespWriter reply;
    private int pairs;

    private MemoryStats(RespWriter reply) {
        this.reply = reply;
    }

    static void reply(Invocation in) {
        int mark = in.reply().length();
        MemoryStats stats = new MemoryStats(in.reply());
        MemoryUsage facts = in.node().control().memory();
        stats.parts(
                facts,
                in.node().scripts().cache().bytes(),
                in.node().functions().libraries().heapBytes());
        stats.data(facts, in.node().keyspace());
        stats.allocator(facts);
        in.reply().insertMapHeader(mark, stats.pairs);
    }

    private void parts(MemoryUsage facts, long scriptBytes, long functionBytes) {
        add("peak.allocated", facts.peak());
        add("total.allocated", facts.used());
        add("startup.allocated", facts.startup());
        add("replication.backlog", facts.backlog());
        add("clients.slaves", facts.replicas());
        add("clients.normal", facts.clients());
        add("cluster.links", 0);
        add("aof.buffer", facts.aofBuffer());
        add("lua.caches", scriptBytes);
        add("functions.caches", functionBytes);
    }

    private void data(MemoryUsage facts, Keyspace keyspace) {
        for (Database database : keyspace.databases()) {
            if (database.size() > 0) {
                pairs++;
                reply.bulk("db." + database.index());
                reply.map(3);
                reply.bulk("overhead.hashtable.main");
                reply.integer(database.tableBytes());
                reply.bulk("overhead.hashtable.expires");
                reply.integer(database.expiryBytes());
                reply.bulk("overhead.hashtable.slot-to-keys");
                reply.integer(0);
            }
        }
        long keys = keyspace.size();
        add("overhead.total", facts.overhead());
        add("keys.count", keys);
        add("keys.bytes-per-key", keys == 0 ? 0 : Math.max(0, facts.used() - facts.startup()) / keys);
        add("dataset.bytes", facts.dataset());
        add("dataset.percentage", facts.datasetPercent());
        add("peak.percentage", facts.peakPercent());
    }

    private void allocator(MemoryUsage facts) {
        add("allocator.allocated", facts.allocated());
        add("allocator.active", facts.active());
        add("allocator.resident", facts.resident());
        add("allocator-fragmentation.ratio", MemoryUsage.ratio(facts.active(), facts.allocated()));
        add("allocator-fragmentation.bytes", facts.active() - facts.allocated());
        add("allocator-rss.ratio", MemoryUsage.ratio(facts.resident(), facts.active()));
        add("allocator-rss.bytes", facts.resident() - facts.active());
        add("rss-overhead.ratio", MemoryUsage.ratio(facts.process(), facts.resident()));
        add("rss-overhead.bytes", facts.process() - facts.resident());
        add("fragmentation", MemoryUsage.ratio(facts.process(), facts.used()));
        add("fragmentation.bytes", facts.process() - facts.used());
    }

    private void add(String name, long value) {
        pairs++;
        reply.bulk(name);
        reply.integer(value);
    }

    private void add(String name, double value) {
        pairs++;
        reply.bulk(name);
        reply.decimal(FloatText.text(value));
    }
}
