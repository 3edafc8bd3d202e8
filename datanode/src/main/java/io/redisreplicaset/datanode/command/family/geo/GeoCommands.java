package io.redisreplicaset.datanode.command.family.geo;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalFraction;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// GEOADD, GEOPOS, GEODIST and GEOHASH.
public final class GeoCommands {
    private static final int DISTANCE_DIGITS = 4;

    private GeoCommands() {}

    public static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.GEO,
                        "geoadd",
                        -5,
                        "3.2.0",
                        "Adds members with their coordinates to a geospatial index.")
                .arguments("""
                        key [condition(NX|XX)@6.2.0] [CH=change:token@6.2.0] data(longitude:double
                        latitude:double member)...
                        """)
                .complexity("O(log(N))")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.UPDATES)
                .runs(GeoCommands::add));
        table.add(define(CommandGroup.GEO, "geopos", -2, "3.2.0", "Returns the coordinates of members.")
                .arguments("key [member...]")
                .complexity("O(N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(GeoCommands::positions));
        table.add(define(CommandGroup.GEO, "geodist", -4, "3.2.0", "Computes the distance between two members.")
                .arguments("key member1 member2 [unit(M|KM|FT|MI)]")
                .complexity("O(log(N))")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(GeoCommands::distance));
        table.add(define(
                        CommandGroup.GEO,
                        "geohash",
                        -2,
                        "3.2.0",
                        "Returns the positions of members as standard geohash strings.")
                .arguments("key [member...]")
                .complexity("O(log(N))")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(GeoCommands::geohash));
        GeoSearchCommands.register(table);
    }

    // ---- Parsing and formatting coordinates and distances

    private static double number(Invocation in, int index) {
        return in.doubleArgument(index, ErrorReply.NOT_A_FLOAT);
    }

    /// Parses a longitude at `index` and the latitude that follows it.
    static GeoPoint point(Invocation in, int index) {
        GeoPoint point = new GeoPoint(number(in, index), number(in, index + 1));
        if (!point.isOnMap()) {
            throw new ErrorReply("ERR invalid longitude,latitude pair " + plain(point.longitude(), 6) + ","
                    + plain(point.latitude(), 6));
        }
        return point;
    }

    /// A member's coordinates; null if the key or member does not exist.
    static @Nullable GeoPoint pointOf(Invocation in, @Nullable SortedSetValue set, int memberIndex) {
        GeoCell cell = cellOf(in, set, memberIndex);
        return cell == null ? null : cell.centre();
    }

    private static @Nullable GeoCell cellOf(Invocation in, @Nullable SortedSetValue set, int memberIndex) {
        Request request = in.request();
        double score = set == null
                ? Double.NaN
                : set.score(request.buffer(), request.offset(memberIndex), request.length(memberIndex));
        return Double.isNaN(score) ? null : GeoCell.ofScore(score);
    }

    private static String plain(double number, int digits) {
        return Double.isInfinite(number)
                ? FloatText.text(number)
                : new BigDecimal(number)
                        .setScale(digits, RoundingMode.HALF_EVEN)
                        .toPlainString();
    }

    static void replyDistance(RespWriter reply, double distance) {
        reply.bulk(plain(distance, DISTANCE_DIGITS));
    }

    static void replyPoint(RespWriter reply, GeoPoint point) {
        reply.array(2);
        replyDegrees(reply, point.longitude());
        replyDegrees(reply, point.latitude());
    }

    private static void replyDegrees(RespWriter reply, double degrees) {
        reply.decimal(new String(DecimalFraction.render(new BigDecimal(degrees)), StandardCharsets.US_ASCII));
    }

    // ---- Running GEOADD, GEOPOS, GEODIST and GEOHASH

    private static void add(Invocation in) {
        boolean onlyNew = false;
        boolean onlyPresent = false;
        boolean countsChanged = false;
        int at = 2;
        for (; at < in.count(); at++) {
            if (in.is(at, "nx")) {
                onlyNew = true;
            } else if (in.is(at, "xx")) {
                onlyPresent = true;
            } else if (in.is(at, "ch")) {
                countsChanged = true;
            } else {
                break;
            }
        }
        int first = at;
        if (first == in.count() || (in.count() - first) % 3 != 0 || (onlyNew && onlyPresent)) {
            throw ErrorReply.syntax();
        }
        long[] scores = new long[(in.count() - first) / 3];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = GeoCell.of(point(in, first + 3 * i), GeoCell.MAX_STEPS).score();
        }
        SortedSetValue present = in.sortedSet(in.lookupWrite(1));
        if (present == null && onlyPresent) {
            in.reply().integer(0);
            return;
        }
        SortedSetValue set =
                present == null ? SortedSetValue.create(in.node().keyspace().values()) : present;
        Request request = in.request();
        long added = 0;
        long moved = 0;
        for (int i = 0; i < scores.length; i++) {
            int member = first + 3 * i + 2;
            double before = set.score(request.buffer(), request.offset(member), request.length(member));
            boolean isNew = Double.isNaN(before);
            if ((isNew ? onlyPresent : onlyNew) || before == scores[i]) {
                continue;
            }
            boolean _ = set.put(request.buffer(), request.offset(member), request.length(member), (double) scores[i]);
            added += isNew ? 1 : 0;
            moved += isNew ? 0 : 1;
        }
        if (present == null) {
            in.put(1, set, StoredKey.NO_EXPIRY);
        } else if (added + moved > 0) {
            in.touched(1);
        }
        if (added + moved > 0) {
            in.changed(added + moved);
            in.event(KeyspaceEvents.SORTED_SET, "zadd", 1);
            propagateScores(in, first, scores);
        }
        in.reply().integer(countsChanged ? added + moved : added);
    }

    /// Propagates GEOADD as ZADD, so that replicas need not compute identical scores.
    private static void propagateScores(Invocation in, int first, long[] scores) {
        List<byte[]> words = new ArrayList<>();
        words.add(Ascii.bytes("zadd"));
        words.addAll(in.bytes(1, first));
        for (int i = 0; i < scores.length; i++) {
            words.add(DecimalText.bytes(scores[i]));
            words.add(in.bytes(first + 3 * i + 2));
        }
        in.propagateInstead(words.toArray(byte[][]::new));
    }

    private static void positions(Invocation in) {
        SortedSetValue set = in.sortedSet(in.lookupRead(1));
        in.reply().array(in.count() - 2);
        for (int i = 2; i < in.count(); i++) {
            GeoPoint point = pointOf(in, set, i);
            if (point == null) {
                in.reply().nilArray();
            } else {
                replyPoint(in.reply(), point);
            }
        }
    }

    private static void distance(Invocation in) {
        if (in.count() > 5) {
            throw ErrorReply.syntax();
        }
        LengthUnit unit = in.count() == 5 ? LengthUnit.at(in, 4) : LengthUnit.M;
        SortedSetValue set = in.sortedSet(in.lookupRead(1));
        GeoPoint one = pointOf(in, set, 2);
        GeoPoint other = pointOf(in, set, 3);
        if (one == null || other == null) {
            in.reply().nil();
        } else {
            replyDistance(in.reply(), one.distanceTo(other) / unit.metres);
        }
    }

    private static void geohash(Invocation in) {
        SortedSetValue set = in.sortedSet(in.lookupRead(1));
        in.reply().array(in.count() - 2);
        for (int i = 2; i < in.count(); i++) {
            GeoCell cell = cellOf(in, set, i);
            if (cell == null) {
                in.reply().nil();
            } else {
                in.reply().bulk(cell.geohash());
            }
        }
    }
}
