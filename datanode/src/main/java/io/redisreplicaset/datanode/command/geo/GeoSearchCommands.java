package io.redisreplicaset.datanode.command.geo;

import static io.redisreplicaset.datanode.command.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.KeySpec;
import io.redisreplicaset.datanode.command.KeyspaceEvents;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// GEOSEARCH and its older relatives: what lies near a place.
final class GeoSearchCommands {
    private GeoSearchCommands() {}

    static void register(CommandTable table) {
        table.add(GeoCommands.geo("geosearch", -7, "6.2.0", "Members that lie in a circle or a box.")
                .flags(READONLY)
                .key()
                .runs(in -> search(in, 1, GeoQuery.Kind.BY_OPTIONS, false)));
        table.add(GeoCommands.geo("geosearchstore", -8, "6.2.0", "Keeps what GEOSEARCH finds.")
                .flags(WRITE, DENYOOM)
                .keys(1, 2, 1)
                .runs(in -> search(in, 2, GeoQuery.Kind.BY_OPTIONS_TO_KEY, true)));
        radius(table, "georadius", -6, "Members near a place.", GeoQuery.Kind.AROUND_POINT);
        radius(table, "georadiusbymember", -5, "Members near another member.", GeoQuery.Kind.AROUND_MEMBER);
    }

    private static void radius(CommandTable table, String name, int arity, String summary, GeoQuery.Kind kind) {
        table.add(GeoCommands.geo(name, arity, "3.2.0", summary)
                .flags(WRITE, DENYOOM)
                .key()
                .keys(new KeySpec.AfterOption("store", -arity, Map.of("count", 1, "storedist", 1)))
                .keys(new KeySpec.AfterOption("storedist", -arity, Map.of("count", 1, "store", 1)))
                .runs(in -> search(in, 1, kind, true)));
        table.add(GeoCommands.geo(name + "_ro", arity, "3.2.10", summary)
                .flags(READONLY)
                .key()
                .runs(in -> search(in, 1, kind, false)));
    }

    private static void search(Invocation in, int keyIndex, GeoQuery.Kind kind, boolean mayStore) {
        SortedSetValue set = in.sortedSet(in.read(keyIndex));
        GeoQuery query = GeoQuery.parse(in, kind, mayStore, set);
        List<GeoSearch.Found> found = find(in, query, set);
        if (query.storeAt > 0) {
            store(in, query, found);
        } else {
            in.reply().array(found.size());
            found.forEach(one -> reply(in.reply(), query, one));
        }
    }

    private static List<GeoSearch.Found> find(Invocation in, GeoQuery query, @Nullable SortedSetValue set) {
        GeoShape shape = query.shape();
        if (set == null || shape == null) {
            return List.of();
        }
        return GeoSearch.run(set, shape, query, new HeapBudget(in));
    }

    private static void store(Invocation in, GeoQuery query, List<GeoSearch.Found> found) {
        SortedSetValue result = SortedSetValue.create(in.node().keyspace().values());
        try {
            for (GeoSearch.Found one : found) {
                double score = query.storesDistance ? one.distance() / query.unit.metres : one.score();
                boolean _ = result.put(one.member(), score);
            }
        } catch (MemoryRefusedException refused) {
            while (!result.dismantle()) {
                // a large one goes in slices
            }
            throw refused;
        }
        String command = in.spec().name().startsWith("geosearch") ? "geosearchstore" : "georadiusstore";
        in.store(query.storeAt, result, KeyspaceEvents.SORTED_SET, command);
        in.reply().integer(found.size());
    }

    private static void reply(RespWriter reply, GeoQuery query, GeoSearch.Found found) {
        int details = (query.showsDistance ? 1 : 0) + (query.showsScore ? 1 : 0) + (query.showsPoint ? 1 : 0);
        if (details > 0) {
            reply.array(1 + details);
        }
        reply.bulk(found.member());
        if (query.showsDistance) {
            GeoCommands.replyDistance(reply, found.distance() / query.unit.metres);
        }
        if (query.showsScore) {
            reply.integer((long) found.score());
        }
        if (query.showsPoint) {
            GeoCommands.replyPoint(reply, found.point());
        }
    }
}
