package io.redisreplicaset.datanode.command.family.geo;

import java.util.ArrayList;
import java.util.List;

/// The area of a geo search: a circle, a box or a polygon. Lengths are in metres.
sealed interface GeoShape permits GeoShape.Circle, GeoShape.Box, GeoPolygon {
    /// Half the width of the Web Mercator world map, which is half the length of the equator.
    double MAP_METRES = 20037726.37;

    GeoPoint centre();

    Edges edges();

    /// The distance from the centre to the farthest point of the shape.
    double reach();

    /// A point's distance from the centre; NaN if it is outside the shape.
    double distanceTo(GeoPoint point);

    record Circle(GeoPoint centre, double radius) implements GeoShape {
        @Override
        public Edges edges() {
            return Edges.around(centre, radius, radius);
        }

        @Override
        public double reach() {
            return radius;
        }

        @Override
        public double distanceTo(GeoPoint point) {
            double distance = centre.distanceTo(point);
            return distance > radius ? Double.NaN : distance;
        }
    }

    record Box(GeoPoint centre, double width, double height) implements GeoShape {
        @Override
        public Edges edges() {
            return Edges.around(centre, halfWidth(), halfHeight());
        }

        private double halfWidth() {
            return width / 2;
        }

        private double halfHeight() {
            return height / 2;
        }

        @Override
        public double reach() {
            return Math.sqrt(halfWidth() * halfWidth() + halfHeight() * halfHeight());
        }

        @Override
        public double distanceTo(GeoPoint point) {
            double north = GeoPoint.EARTH_RADIUS_METRES
                    * Math.abs(GeoPoint.radians(point.latitude()) - GeoPoint.radians(centre.latitude()));
            if (north > halfHeight()) {
                return Double.NaN;
            }
            double east = point.distanceTo(new GeoPoint(centre.longitude(), point.latitude()));
            return east > halfWidth() ? Double.NaN : centre.distanceTo(point);
        }
    }

    /// The cells that cover the shape: the centre cell and those of its eight neighbours that overlap the shape. Their
    /// order determines the order of unsorted results.
    default List<GeoCell> cells() {
        Edges edges = edges();
        GeoCell middle = GeoCell.of(centre(), steps());
        if (middle.steps() > 1 && !edges.areWithinNeighboursOf(middle)) {
            middle = GeoCell.of(centre(), middle.steps() - 1);
        }
        boolean isFine = middle.steps() >= 2;
        boolean south = !isFine || middle.south() >= edges.south;
        boolean north = !isFine || middle.north() <= edges.north;
        boolean west = !isFine || middle.west() >= edges.west;
        boolean east = !isFine || middle.east() <= edges.east;
        List<GeoCell> cells = new ArrayList<>();
        cells.add(middle);
        add(cells, north, middle.neighbour(0, 1));
        add(cells, south, middle.neighbour(0, -1));
        add(cells, east, middle.neighbour(1, 0));
        add(cells, west, middle.neighbour(-1, 0));
        add(cells, north && east, middle.neighbour(1, 1));
        add(cells, north && west, middle.neighbour(-1, 1));
        add(cells, south && east, middle.neighbour(1, -1));
        add(cells, south && west, middle.neighbour(-1, -1));
        return cells;
    }

    /// Adds a neighbouring cell to the search if the search area overlaps it.
    ///
    /// A cell that equals the previous one is skipped. This happens in a very coarse grid, where the east and west
    /// neighbours, for example, wrap around to the same cell.
    private static void add(List<GeoCell> cells, boolean isReached, GeoCell cell) {
        if (isReached && !cells.getLast().equals(cell)) {
            cells.add(cell);
        }
    }

    /// Chooses the geohash precision at which one grid cell is about as large as the search area.
    private int steps() {
        if (reach() == 0) {
            return GeoCell.MAX_STEPS;
        }
        int steps = -1;
        for (double metres = reach(); metres < MAP_METRES; metres *= 2) {
            steps++;
        }
        // Geohash cells get narrower towards the poles, so use a coarser precision there.
        double latitude = Math.abs(centre().latitude());
        steps -= latitude > 80 ? 2 : latitude > 66 ? 1 : 0;
        return Math.clamp(steps, 1, GeoCell.MAX_STEPS);
    }

    /// A shape's bounding box, in degrees.
    record Edges(double west, double south, double east, double north) {
        static Edges around(GeoPoint centre, double halfWidth, double halfHeight) {
            double up = GeoPoint.degrees(halfHeight / GeoPoint.EARTH_RADIUS_METRES);
            // Compute the width in degrees at the edge nearer to the pole, where a degree of longitude is shortest.
            double narrowest = centre.latitude() + (centre.latitude() < 0 ? -up : up);
            double aside = GeoPoint.degrees(
                    halfWidth / GeoPoint.EARTH_RADIUS_METRES / StrictMath.cos(GeoPoint.radians(narrowest)));
            return new Edges(
                    centre.longitude() - aside,
                    centre.latitude() - up,
                    centre.longitude() + aside,
                    centre.latitude() + up);
        }

        boolean areWithinNeighboursOf(GeoCell cell) {
            return cell.neighbour(0, 1).north() >= north
                    && cell.neighbour(0, -1).south() <= south
                    && cell.neighbour(1, 0).east() >= east
                    && cell.neighbour(-1, 0).west() <= west;
        }
    }
}
