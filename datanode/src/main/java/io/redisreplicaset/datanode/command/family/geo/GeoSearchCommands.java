package io.redisreplicaset.datanode.command.family.geo;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandHandler;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ResultPropagation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// GEOSEARCH, GEOSEARCHSTORE and the deprecated GEORADIUS commands.
final class GeoSearchCommands {
    /// The arguments that GEOSEARCH and GEOSEARCHSTORE share. `from` is optional because a polygon has no centre.
    private static final String SEARCH_ARGUMENTS = """
            [from(FROMMEMBER=member|FROMLONLAT=fromlonlat(longitude:double latitude:double))]
            by(circle(BYRADIUS=radius:double unit(M|KM|FT|MI))|
            box(BYBOX=width:double height:double unit(M|KM|FT|MI))|
            polygon(BYPOLYGON=num-vertices:integer vertices(longitude:double latitude:double)...))
            [order(ASC|DESC)] [count-block(COUNT=count:integer [ANY])]
            """;

    private GeoSearchCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.GEO, "geosearch", -7, "6.2.0", "Finds the members in a circle, box or polygon.")
                .arguments("key " + SEARCH_ARGUMENTS + "[WITHCOORD] [WITHDIST] [WITHHASH]")
                .complexity("O(N+log(M))")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(in -> search(in, 1, GeoQuery.Kind.BY_OPTIONS, false)));
        table.add(define(CommandGroup.GEO, "geosearchstore", -8, "6.2.0", "Stores the result of a GEOSEARCH in a key.")
                .arguments("destination:key source:key1 " + SEARCH_ARGUMENTS + "[STOREDIST]")
                .complexity("O(N+log(M))")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.OVERWRITES)
                .key(2, KeyUse.READS)
                .runs(in -> search(in, 2, GeoQuery.Kind.BY_OPTIONS_TO_KEY, true)));
        table.add(define(
                        CommandGroup.GEO,
                        "georadius",
                        -6,
                        "3.2.0",
                        "Finds the members within a radius of a point, and optionally stores them.")
                .arguments("""
                        key longitude:double latitude:double radius:double unit(M|KM|FT|MI) [WITHCOORD]
                        [WITHDIST] [WITHHASH] [count-block(COUNT=count:integer [ANY@6.2.0])] [order(ASC|DESC)]
                        [store(STORE=storekey/key:key1|STOREDIST=storedistkey/key:key2)]
                        """)
                .complexity("O(N+log(M))")
                .deprecated("6.2.0", "GEOSEARCH GEOSEARCHSTORE BYRADIUS")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.READS)
                .keys(destination("store", 6))
                .keys(destination("storedist", 6))
                .runs(around(GeoQuery.Kind.AROUND_POINT, true)));
        table.add(
                define(CommandGroup.GEO, "georadius_ro", -6, "3.2.10", "Finds the members within a radius of a point.")
                        .arguments("""
                        key longitude:double latitude:double radius:double unit(M|KM|FT|MI) [WITHCOORD]
                        [WITHDIST] [WITHHASH] [count-block(COUNT=count:integer [ANY@6.2.0])] [order(ASC|DESC)]
                        """)
                        .complexity("O(N+log(M))")
                        .deprecated("6.2.0", "GEOSEARCH BYRADIUS")
                        .flags(READONLY)
                        .key(KeyUse.READS)
                        .runs(around(GeoQuery.Kind.AROUND_POINT, false)));
        table.add(define(
                        CommandGroup.GEO,
                        "georadiusbymember",
                        -5,
                        "3.2.0",
                        "Finds the members within a radius of a member, and optionally stores them.")
                .arguments("""
                        key member radius:double unit(M|KM|FT|MI) [WITHCOORD] [WITHDIST] [WITHHASH]
                        [count-block(COUNT=count:integer [ANY])] [order(ASC|DESC)]
                        [store(STORE=storekey/key:key1|STOREDIST=storedistkey/key:key2)]
                        """)
                .complexity("O(N+log(M))")
                .deprecated("6.2.0", "GEOSEARCH GEOSEARCHSTORE BYRADIUS FROMMEMBER")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.READS)
                .keys(destination("store", 5))
                .keys(destination("storedist", 5))
                .runs(around(GeoQuery.Kind.AROUND_MEMBER, true)));
        table.add(define(
                        CommandGroup.GEO,
                        "georadiusbymember_ro",
                        -5,
                        "3.2.10",
                        "Finds the members within a radius of a member.")
                .arguments("""
                        key member radius:double unit(M|KM|FT|MI) [WITHCOORD] [WITHDIST] [WITHHASH]
                        [count-block(COUNT=count:integer [ANY])] [order(ASC|DESC)]
                        """)
                .complexity("O(N+log(M))")
                .deprecated("6.2.0", "GEOSEARCH BYRADIUS FROMMEMBER")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(around(GeoQuery.Kind.AROUND_MEMBER, false)));
    }

    private static CommandHandler around(GeoQuery.Kind kind, boolean mayStore) {
        return in -> search(in, 1, kind, mayStore);
    }

    private static KeySpec destination(String option, int from) {
        return new KeySpec.AfterOption(option, from, Map.of("count", 1, "store", 1, "storedist", 1), KeyUse.OVERWRITES);
    }

    private static void search(Invocation in, int keyIndex, GeoQuery.Kind kind, boolean mayStore) {
        SortedSetValue set = in.sortedSet(in.lookupRead(keyIndex));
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
                result.reserveElementBytes(one.member().length);
                boolean _ = result.put(one.member(), score);
            }
        } catch (MemoryRefusedException refused) {
            result.discard();
            throw refused;
        }
        String command = in.spec().name().startsWith("geosearch") ? "geosearchstore" : "georadiusstore";
        if (query.shape() instanceof GeoPolygon) {
            ResultPropagation.store(in, query.storeAt, result, command);
        } else {
            in.store(query.storeAt, result, KeyspaceEvents.SORTED_SET, command);
        }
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
