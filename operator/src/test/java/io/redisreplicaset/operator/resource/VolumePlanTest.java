package io.redisreplicaset.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.topology.model.DiskSpace;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class VolumePlanTest {
    private static final long MIB = 1 << 20;
    private static final String AUTO = "size: 100Mi, autoGrow: {maxSize: 200Mi}";

    private static VolumePlan plan(String spec, VolumePlan.Volume... volumes) {
        return new VolumePlan(
                SpecYaml.spec("persistence: {enabled: true, " + spec + "}").persistence(), List.of(volumes), Set.of());
    }

    private static VolumePlan.Volume volume(String pvcName, long requestedMib, long capacityMib) {
        return new VolumePlan.Volume(
                pvcName,
                pvcName.equals("master"),
                requestedMib * MIB,
                capacityMib * MIB,
                DiskSpace.UNKNOWN,
                "fast",
                false,
                true,
                false);
    }

    private static VolumePlan.Volume used(long pvcMib, long fileSystemMib, int percent) {
        return new VolumePlan.Volume(
                "used",
                true,
                pvcMib * MIB,
                pvcMib * MIB,
                new DiskSpace(fileSystemMib * MIB, percent),
                "fast",
                false,
                true,
                false);
    }

    @Test
    void volumes_grow_one_at_a_time_and_the_masters_last() {
        VolumePlan.Volume master = volume("master", 1, 1);

        assertThat(plan("size: 2Mi", master, volume("b", 1, 1)).next()).contains(new VolumePlan.Growth("b", "2Mi"));
        assertThat(plan("size: 2Mi", master, volume("b", 2, 1)).next()).isEmpty();
        assertThat(plan("size: 2Mi", master, volume("b", 2, 2)).next())
                .contains(new VolumePlan.Growth("master", "2Mi"));
    }

    /// A plan is computed from the PVCs alone, so they are the only state that a killed operator leaves behind.
    @Test
    void expansion_resumes_after_an_operator_crash_at_any_step() {
        List<String> names = List.of("master", "b", "c");
        for (int state = 0; state < 27; state++) {
            Map<String, VolumePlan.Volume> pvcs = new TreeMap<>();
            for (int i = 0, digits = state; i < names.size(); i++, digits /= 3) {
                // Each PVC is unchanged, being expanded or already expanded.
                pvcs.put(names.get(i), volume(names.get(i), digits % 3 > 0 ? 2 : 1, digits % 3 > 1 ? 2 : 1));
            }
            for (int round = 0; round <= names.size(); round++) {
                growOne(pvcs);
            }
            assertThat(pvcs.values()).as("from state %d", state).allMatch(each -> each.capacityBytes() == 2 * MIB);
        }
    }

    /// Runs one reconcile of a restarted operator, then lets the storage driver finish the expansion.
    private static void growOne(Map<String, VolumePlan.Volume> pvcs) {
        plan("size: 2Mi", pvcs.values().toArray(VolumePlan.Volume[]::new))
                .next()
                .ifPresent(growth -> {
                    assertThat(pvcs.values()).noneMatch(VolumePlan.Volume::isGrowing);
                    pvcs.put(growth.pvc(), volume(growth.pvc(), 2, 1));
                });
        pvcs.replaceAll((name, each) -> each.isGrowing() ? volume(name, 2, 2) : each);
    }

    @Test
    void a_pvc_is_never_shrunk() {
        assertThat(plan("size: 1Mi", volume("b", 2, 2)).next()).isEmpty();
    }

    @Test
    void lowering_the_size_reduces_a_pending_pvc_expansion_but_keeps_it_above_the_current_capacity() {
        assertThat(plan("size: 20Mi", volume("b", 900, 10)).next()).contains(new VolumePlan.Growth("b", "20Mi"));
        assertThat(plan("size: 10Mi", volume("b", 900, 10)).next()).contains(new VolumePlan.Growth("b", "11Mi"));
        assertThat(plan("size: 10Mi", volume("b", 11, 10)).next()).isEmpty();
        assertThat(plan(AUTO, volume("b", 150, 100)).next()).isEmpty();
    }

    @Test
    void an_expansion_that_the_user_requested_on_the_pvc_is_left_alone() {
        var byHand =
                new VolumePlan.Volume("b", false, 900 * MIB, 10 * MIB, DiskSpace.UNKNOWN, "fast", false, false, false);

        assertThat(plan("size: 10Mi", byHand).next()).isEmpty();
    }

    @Test
    void a_size_or_class_that_existing_volumes_cannot_take_is_reported() {
        VolumePlan plan = plan("size: 1Mi, storageClassName: slow", volume("b", 2, 2));

        assertThat(plan.warnings())
                .singleElement()
                .extracting(VolumePlan.Finding::message)
                .isEqualTo("spec.persistence.storageClassName is slow, but these have another class: b;"
                        + " spec.persistence.size is 1Mi, but these are larger: b. To replace them, set the field to"
                        + " their value, and then back");
        assertThat(plan.condition(Instant.EPOCH, 1).reason()).isEqualTo("VolumeMismatch");
        assertThat(plan.condition(Instant.EPOCH, 1).status()).isEqualTo(ConditionStatus.TRUE);
    }

    @Test
    void a_volume_that_is_about_to_shrink_makes_no_new_one_grow() {
        var old = new VolumePlan.Volume("a", false, 200 * MIB, 200 * MIB, DiskSpace.UNKNOWN, "fast", false, true, true);
        VolumePlan plan = plan(AUTO, old, volume("b", 100, 100));

        assertThat(plan.next()).isEmpty();
        assertThat(plan.warnings()).extracting(VolumePlan.Finding::reason).containsExactly(Reason.VOLUME_CHANGING);
        assertThat(plan.condition(Instant.EPOCH, 1).status()).isEqualTo(ConditionStatus.FALSE);
    }

    @Test
    void a_nearly_full_volume_grows_while_it_waits_for_its_replacement() {
        var old = new VolumePlan.Volume(
                "a", true, 100 * MIB, 100 * MIB, new DiskSpace(100 * MIB, 90), "fast", false, true, true);

        assertThat(plan(AUTO, old).next()).contains(new VolumePlan.Growth("a", "150Mi"));
    }

    @Test
    void a_pvc_that_was_rounded_up_or_grew_automatically_causes_no_size_warning() {
        assertThat(plan("size: 1Mi", volume("b", 1, 4)).warnings()).isEmpty();
        assertThat(plan(AUTO, volume("b", 150, 150)).warnings()).isEmpty();
    }

    @Test
    void a_terminating_pvc_is_reported_and_holds_up_no_expansion() {
        var terminating = new VolumePlan.Volume("a", false, MIB, MIB, DiskSpace.UNKNOWN, "fast", true, false, false);
        VolumePlan plan = plan("size: 2Mi", terminating, volume("b", 1, 1));

        assertThat(plan.condition(Instant.EPOCH, 1).reason()).isEqualTo("VolumeDeleting");
        assertThat(plan.condition(Instant.EPOCH, 1).status()).isEqualTo(ConditionStatus.FALSE);
        assertThat(plan.next()).contains(new VolumePlan.Growth("b", "2Mi"));
    }

    @Test
    void a_volume_is_reported_as_nearly_full_at_85_percent() {
        assertThat(plan("size: 100Mi", used(100, 100, 84))
                        .condition(Instant.EPOCH, 1)
                        .status())
                .isEqualTo(ConditionStatus.TRUE);

        VolumePlan filling = plan("size: 100Mi", used(100, 100, 85));
        assertThat(filling.condition(Instant.EPOCH, 1).reason()).isEqualTo("DiskFilling");
        assertThat(filling.next()).isEmpty();
    }

    @Test
    void a_nearly_full_volume_is_expanded_first_by_50_percent_up_to_the_maximum_size() {
        assertThat(plan(AUTO, volume("b", 100, 100), used(100, 100, 85)).next())
                .contains(new VolumePlan.Growth("used", "150Mi"));
        assertThat(plan(AUTO, used(150, 150, 85)).next()).contains(new VolumePlan.Growth("used", "200Mi"));
        assertThat(plan(AUTO, used(200, 200, 99)).next()).isEmpty();
    }

    @Test
    void other_volumes_are_expanded_to_match_one_that_grew() {
        assertThat(plan(AUTO, volume("b", 100, 100), used(150, 150, 57)).next())
                .contains(new VolumePlan.Growth("b", "150Mi"));
    }

    @Test
    void a_stale_usage_report_or_a_shared_file_system_triggers_no_expansion() {
        assertThat(plan(AUTO, used(150, 100, 85)).next()).isEmpty();
        assertThat(plan(AUTO, used(100, 9000, 85)).next()).isEmpty();
    }
}
