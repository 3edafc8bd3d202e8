package io.redisreplicaset.datanode.command.family.geo;

/// A cell of the geohash grid. Each step of precision halves the cells in both directions.
///
/// A cell's number interleaves the bits of its column and row, and is a prefix of the numbers of all cells inside it. A
/// score is a cell number at [#MAX_STEPS] precision, so the members of a cell form one score range.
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

    /// The lowest score in this cell. The cell's range ends before the lowest score of the next cell number.
    long score() {
        return number() << (2 * (MAX_STEPS - steps));
    }

    long endScore() {
        return (number() + 1) << (2 * (MAX_STEPS - steps));
    }

    /// The cell at the given column and row offset, wrapping around at the map's edges.
    ///
    /// A point exactly on the map's edge has an out-of-range column or row, so a search from it can miss members.
    /// Redis has the same flaw. It is kept so that a replicated search stores the same result on both servers.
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

    /// The standard geohash string. The standard covers latitudes up to 90 degrees, so the position is re-encoded. The
    /// last character is always 0 because a score has only 52 bits.
    String geohash() {
        long number = of(centre(), MAX_STEPS, 90).number();
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < GEOHASH_LENGTH; i++) {
            text.append(DIGITS.charAt((int) (number >> (2 * MAX_STEPS - 5 * i)) & 31));
        }
        return text.append('0').toString();
    }
}
