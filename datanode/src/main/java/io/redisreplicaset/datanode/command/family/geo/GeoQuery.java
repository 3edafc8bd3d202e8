package io.redisreplicaset.datanode.command.family.geo;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The options of a geo search. Parsed left to right, so that a request with several errors gets the same one as in
/// Redis.
final class GeoQuery {
    /// The syntax variants of the geo search commands.
    enum Kind {
        /// GEORADIUS: coordinates and radius are positional arguments.
        AROUND_POINT,
        /// GEORADIUSBYMEMBER: member and radius are positional arguments.
        AROUND_MEMBER,
        /// GEOSEARCH: centre and shape are keyword options.
        BY_OPTIONS,
        /// GEOSEARCHSTORE: like GEOSEARCH, with a destination key first.
        BY_OPTIONS_TO_KEY;

        boolean isByOptions() {
            return this == BY_OPTIONS || this == BY_OPTIONS_TO_KEY;
        }
    }

    enum Order {
        NONE,
        NEAREST_FIRST,
        FARTHEST_FIRST
    }

    private final Invocation in;
    private final Kind kind;
    private final boolean mayStore;
    private final @Nullable SortedSetValue set;

    private boolean hasCentre;
    private boolean isByMember;
    private @Nullable GeoPoint centre;
    private boolean isBox;
    private boolean isCircle;
    private double width;
    private double height;
    private @Nullable GeoPolygon polygon;
    LengthUnit unit = LengthUnit.M;

    boolean showsDistance;
    boolean showsScore;
    boolean showsPoint;
    boolean takesAny;
    /// The COUNT option; 0 for no limit.
    long count;
    Order order = Order.NONE;

    /// The argument index of the destination key; 0 if the result is returned to the client.
    int storeAt;

    boolean storesDistance;

    /// @param set the sorted set to search; null if the key is missing, in which case options are still validated
    private GeoQuery(Invocation in, Kind kind, boolean mayStore, @Nullable SortedSetValue set) {
        this.in = in;
        this.kind = kind;
        this.mayStore = mayStore;
        this.set = set;
    }

    static GeoQuery parse(Invocation in, Kind kind, boolean mayStore, @Nullable SortedSetValue set) {
        GeoQuery query = new GeoQuery(in, kind, mayStore, set);
        query.parseOptions(query.parseFixed());
        query.check();
        return query;
    }

    /// Parses the positional arguments, and returns the argument index of the first option.
    private int parseFixed() {
        return switch (kind) {
            case AROUND_POINT -> {
                centre = GeoCommands.point(in, 2);
                circle(4);
                yield 6;
            }
            case AROUND_MEMBER -> {
                if (set != null) {
                    member(2);
                    circle(3);
                }
                yield 5;
            }
            case BY_OPTIONS -> 2;
            case BY_OPTIONS_TO_KEY -> {
                storeAt = 1;
                yield 3;
            }
        };
    }

    private void member(int index) {
        isByMember = true;
        if (set != null) {
            centre = GeoCommands.pointOf(in, set, index);
            if (centre == null) {
                throw new ErrorReply("ERR could not decode requested zset member");
            }
        }
    }

    private void circle(int index) {
        width = in.doubleArgument(index, "ERR need numeric radius");
        if (width < 0) {
            throw new ErrorReply("ERR radius cannot be negative");
        }
        unit = LengthUnit.at(in, index + 1);
        isCircle = true;
    }

    private void box(int index) {
        width = in.doubleArgument(index, "ERR need numeric width");
        height = in.doubleArgument(index + 1, "ERR need numeric height");
        if (width < 0 || height < 0) {
            throw new ErrorReply("ERR height or width cannot be negative");
        }
        unit = LengthUnit.at(in, index + 2);
        isBox = true;
    }

    /// Parses the vertices of BYPOLYGON, and returns their number.
    private int polygon(int countAt) {
        long given = in.longArgument(countAt, Integer.MIN_VALUE, Integer.MAX_VALUE, "ERR invalid number of vertices");
        if (given < 3 || given > (in.count() - countAt - 1) / 2) {
            throw new ErrorReply("ERR GEOSEARCH BYPOLYGON must have at least 3 vertices");
        }
        List<GeoPoint> vertices = new ArrayList<>();
        for (int i = 0; i < given; i++) {
            vertices.add(GeoCommands.point(in, countAt + 1 + 2 * i));
        }
        polygon = GeoPolygon.of(vertices);
        return vertices.size();
    }

    private void parseOptions(int first) {
        for (int i = first; i < in.count(); i++) {
            int remaining = in.count() - i - 1;
            if (in.is(i, "withdist")) {
                showsDistance = true;
            } else if (in.is(i, "withhash")) {
                showsScore = true;
            } else if (in.is(i, "withcoord")) {
                showsPoint = true;
            } else if (in.is(i, "any")) {
                takesAny = true;
            } else if (in.is(i, "asc")) {
                order = Order.NEAREST_FIRST;
            } else if (in.is(i, "desc")) {
                order = Order.FARTHEST_FIRST;
            } else if (in.is(i, "count") && remaining >= 1) {
                count = in.longArgument(++i);
                if (count <= 0) {
                    throw new ErrorReply("ERR COUNT must be > 0");
                }
            } else {
                int taken = kind.isByOptions() ? searchOption(i, remaining) : storeOption(i, remaining);
                if (taken == 0) {
                    throw ErrorReply.syntax();
                }
                i += taken - 1;
            }
        }
    }

    /// Parses a STORE or STOREDIST option.
    ///
    /// @return the number of arguments consumed; 0 if the option is unknown or incomplete
    private int storeOption(int index, int remaining) {
        boolean isDistance = in.is(index, "storedist");
        if (!mayStore || remaining < 1 || !(isDistance || in.is(index, "store"))) {
            return 0;
        }
        storeAt = index + 1;
        storesDistance = isDistance;
        return 2;
    }

    private int searchOption(int index, int remaining) {
        if (in.is(index, "frommember") && remaining >= 1 && !hasCentre) {
            member(index + 1);
            return 2;
        }
        if (in.is(index, "fromlonlat") && remaining >= 2 && !isByMember) {
            centre = GeoCommands.point(in, index + 1);
            hasCentre = true;
            return 3;
        }
        if (in.is(index, "byradius") && remaining >= 2 && !isBox) {
            circle(index + 1);
            return 3;
        }
        if (in.is(index, "bybox") && remaining >= 3 && !isCircle) {
            box(index + 1);
            return 4;
        }
        if (in.is(index, "bypolygon") && remaining >= 2) {
            return 2 + 2 * polygon(index + 1);
        }
        if (in.is(index, "storedist") && kind == Kind.BY_OPTIONS_TO_KEY) {
            storesDistance = true;
            return 1;
        }
        return 0;
    }

    private void check() {
        if (polygon != null && (hasCentre || isByMember || isCircle || isBox)) {
            throw ErrorReply.syntax();
        }
        if (storeAt > 0 && (showsDistance || showsScore || showsPoint)) {
            throw new ErrorReply("ERR " + (kind.isByOptions() ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS")
                    + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
        if (kind.isByOptions() && polygon == null && !hasCentre && !isByMember) {
            throw new ErrorReply("ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for " + in.text(0));
        }
        if (kind.isByOptions() && polygon == null && !isCircle && !isBox) {
            throw new ErrorReply("ERR exactly one of BYRADIUS and BYBOX can be specified for " + in.text(0));
        }
        if (takesAny && count == 0) {
            throw new ErrorReply("ERR the ANY argument requires COUNT argument");
        }
    }

    /// The circle or box to search. Null if the search is centred on a member of a key that does not exist.
    @Nullable
    GeoShape shape() {
        if (centre == null) {
            return polygon;
        }
        return isBox
                ? new GeoShape.Box(centre, width * unit.metres, height * unit.metres)
                : new GeoShape.Circle(centre, width * unit.metres);
    }

    /// Counts the test of one member against the command's time limit. Only a polygon makes that test slow.
    void spendOnMember() {
        if (polygon != null) {
            in.spend(polygon.vertices().size());
        }
    }
}
