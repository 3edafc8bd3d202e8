package io.redisreplicaset.datanode.command.family.geo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GeoCellTest {
    private static final GeoPoint PALERMO = new GeoPoint(13.361389, 38.115556);
    private static final GeoPoint CATANIA = new GeoPoint(15.087269, 37.502669);

    @Test
    void scores_and_geohashes_match_the_redis_documentation() {
        GeoCell palermo = GeoCell.of(PALERMO, GeoCell.MAX_STEPS);
        GeoCell catania = GeoCell.of(CATANIA, GeoCell.MAX_STEPS);

        assertThat(palermo.score()).isEqualTo(3479099956230698L);
        assertThat(catania.score()).isEqualTo(3479447370796909L);
        assertThat(palermo.geohash()).isEqualTo("sqc8b49rny0");
        assertThat(catania.geohash()).isEqualTo("sqdtr74hyu0");
        assertThat(palermo.centre().distanceTo(catania.centre())).isCloseTo(166274.1516, within(0.0001));
    }

    @Test
    void a_score_decodes_to_the_cell_that_contains_the_point() {
        Random random = new Random(3);
        for (int i = 0; i < 1000; i++) {
            GeoPoint point = new GeoPoint(random.nextDouble(-180, 180), random.nextDouble(-85, 85));
            GeoCell cell = GeoCell.of(point, GeoCell.MAX_STEPS);

            assertThat(GeoCell.ofScore((double) cell.score())).isEqualTo(cell);
            assertThat(point.longitude()).isBetween(cell.west(), cell.east());
            assertThat(point.latitude()).isBetween(cell.south(), cell.north());
        }
    }

    @Test
    void the_score_range_of_a_cell_covers_only_points_inside_it() {
        GeoCell large = GeoCell.of(PALERMO, 5);

        assertThat(GeoCell.of(PALERMO, GeoCell.MAX_STEPS).score()).isBetween(large.score(), large.endScore() - 1);
        assertThat(GeoCell.of(new GeoPoint(large.east() + 1, 38), GeoCell.MAX_STEPS)
                        .score())
                .matches(score -> score < large.score() || score >= large.endScore());
    }

    @Test
    void neighbour_cells_wrap_around_the_map_edges() {
        GeoCell corner = new GeoCell(7, 0, 3);

        assertThat(corner.neighbour(1, -1)).isEqualTo(new GeoCell(0, 7, 3));
        assertThat(corner.neighbour(-1, 1)).isEqualTo(new GeoCell(6, 1, 3));
    }

    @Test
    void search_cells_cover_every_point_of_the_shape() {
        Random random = new Random(9);
        for (int i = 0; i < 300; i++) {
            GeoPoint centre = new GeoPoint(random.nextDouble(-120, 120), random.nextDouble(-55, 55));
            double size = Math.pow(10, random.nextDouble(0, 6));
            GeoShape shape = i % 2 == 0
                    ? new GeoShape.Circle(centre, size)
                    : new GeoShape.Box(centre, size, size * random.nextDouble(0.1, 2));
            List<GeoCell> cells = shape.cells();
            Set<GeoCell> different = new HashSet<>(cells);
            assertThat(different).hasSameSizeAs(cells);
            double degrees = size / 100_000;
            for (int j = 0; j < 50; j++) {
                GeoPoint point = new GeoPoint(
                        centre.longitude() + random.nextDouble(-degrees, degrees),
                        centre.latitude() + random.nextDouble(-degrees, degrees));
                if (!Double.isNaN(shape.distanceTo(point))) {
                    assertThat(different)
                            .contains(GeoCell.of(point, cells.getFirst().steps()));
                }
            }
        }
    }
}
