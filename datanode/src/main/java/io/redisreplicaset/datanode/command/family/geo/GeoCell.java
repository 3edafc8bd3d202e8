package io.redisreplicaset.datanode.command.family.geo;

/// A cell of the geohash grid. Each step of precision halves a cell's width and height.
///
/// A cell's geohash interleaves the bits of its column and row. A location's sorted set score is its geohash at full
/// precision ([#MAX_STEPS]). All scores inside a cell start with the cell's geohash, so they form one contiguous range.
///
/// @param column counted from the west
/// @param row counted from the south
record GeoCell(long column, long row, int steps) {
    static final int MAX_STEPS = 26;

    private static final String DIGITS = "0123456789bcdefghjkmnpqrstuvwxyz";
    private static final int GEOHASH_LENGTH = 11;

    private static final long COLUMN_BITS = 0xaaaaaaaaaaaaaaaaL;
    private static final long ROW_BITS = ~COLUMN_BITS;

    static GeoCell of(GeoPoint point, int steps) {
        return of(point, steps, GeoPoint.MAX_LATITUDE);
    }

    private static GeoCell of(GeoPoint point, int steps, double maxLatitude) {
        return new GeoCell(
                index(point.longitude(), GeoPoint.MAX_LONGITUDE, steps),
                index(point.latitude(), maxLatitude, steps),
                steps);
    }

    private static long index(double degrees, double max, int steps) {
        return (long) ((degrees + max) / (max + max) * (1L << steps));
    }

    /// Decodes a sorted set score into its full-precision cell.
    static GeoCell ofScore(double score) {
        long number = (long) score;
        return new GeoCell(Long.compress(number, COLUMN_BITS), Long.compress(number, ROW_BITS), MAX_STEPS);
    }

    private long number() {
        return Long.expand(column, COLUMN_BITS) | Long.expand(row, ROW_BITS);
    }

    /// The lowest sorted set score of any location in this geohash cell. The cell's scores run up to `endScore()`,
    /// exclusive.
    long score() {
        return number() << (2 * (MAX_STEPS - steps));
    }

    long endScore() {
        return (number() + 1) << (2 * (MAX_STEPS - steps));
    }

    /// The cell that lies `east` columns and `north` rows away from this one. The grid wraps around at the map's
    /// edges.
    ///
    /// A search centred exactly on the map's edge can miss locations, because its column or row is out of range.
    /// Redis has the same bug. It is kept so that a replicated search stores the same result on both servers.
    GeoCell neighbour(int east, int north) {
        return new GeoCell(moved(column, east), moved(row, north), steps);
    }

    private long moved(long index, int by) {
        return by == 0 ? index : (index + by) & ((1L << steps) - 1);
    }

    double west() {
        return edge(column, GeoPoint.MAX_LONGITUDE);
    }

    double east() {
        return edge(column + 1, GeoPoint.MAX_LONGITUDE);
    }

    double south() {
        return edge(row, GeoPoint.MAX_LATITUDE);
    }

    double north() {
        return edge(row + 1, GeoPoint.MAX_LATITUDE);
    }

    private double edge(long index, double max) {
        return -max + index * 1.0 / (1L << steps) * (max + max);
    }

    GeoPoint centre() {
        return new GeoPoint(
                Math.clamp((west() + east()) / 2, -GeoPoint.MAX_LONGITUDE, GeoPoint.MAX_LONGITUDE),
                Math.clamp((south() + north()) / 2, -GeoPoint.MAX_LATITUDE, GeoPoint.MAX_LATITUDE));
    }

    /// Returns the 11-character string that GEOHASH replies with.
    ///
    /// The position is re-encoded, because standard geohashes cover latitudes up to 90 degrees and stored scores
    /// only about 85. The last character is always `0`, because a score's 52 bits fill only ten characters.
    String geohash() {
        long number = of(centre(), MAX_STEPS, 90).number();
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < GEOHASH_LENGTH; i++) {
            text.append(DIGITS.charAt((int) (number >> (2 * MAX_STEPS - 5 * i)) & 31));
        }
        return text.append('0').toString();
    }
}
