package io.redisreplicaset.operator.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.profile.ProfileNode.State;
import io.redisreplicaset.operator.profile.ProfileStep.Idle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each step is planned from the stored profile text alone, as by a newly started coordinator. Node `c` is the master.
final class ProfilePlannerTest {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private DesiredRuntimeConfig desired = desired("{}", "old", "old");
    private RuntimeConfig stored = RuntimeConfig.first(desired, now);
    private String published = "old";
    private boolean isUpToDate = true;
    private final Map<String, RuntimeConfig> held = new TreeMap<>(Map.of("a", stored, "b", stored, "c", stored));
    private final Map<String, State> states = new HashMap<>();
    private final Map<ConfigChange, String> refusals = new HashMap<>();
    private final List<String> calls = new ArrayList<>();

    private static DesiredRuntimeConfig desired(String spec, String ofClients, String ofNodes) {
        return DesiredRuntimeConfig.of(SpecYaml.spec(spec), Map.of("default", ofClients), Optional.of(ofNodes));
    }

    private State state(String node) {
        return states.getOrDefault(node, State.ANSWERS);
    }

    private ProfileStep step() {
        List<ProfileNode> nodes = new ArrayList<>();
        held.forEach((name, profile) ->
                nodes.add(new ProfileNode(name, state(name), name.equals("c"), isUpToDate, profile.serial())));
        String wanted = desired.passwords().getOrDefault("default", published);
        RuntimeConfig read = ProfileText.read(ProfileText.of(stored)).orElseThrow();
        ProfileStep step = new ProfilePlanner(read, desired, nodes, refusals, wanted.equals(published), now).next();
        switch (step) {
            case ProfileStep.Store store -> stored = store.profile();
            case ProfileStep.Try(String node, ConfigChange proposal) -> {
                calls.add("try " + node);
                if (proposal.profile().config().containsValue("wrong")) {
                    refusals.put(proposal, proposal.subject());
                } else {
                    stored = proposal.profile();
                }
            }
            case ProfileStep.Send(String node) -> {
                calls.add("send " + node);
                held.put(node, stored);
            }
            case ProfileStep.Publish() -> published = wanted;
            case Idle _ -> {}
        }
        return step;
    }

    private Idle runUntilIdle() {
        return (Idle) Stream.generate(this::step)
                .limit(100)
                .filter(Idle.class::isInstance)
                .findFirst()
                .orElseThrow();
    }

    private static boolean takes(RuntimeConfig profile, String password) {
        return ProfileText.of(profile).contains("password default " + AclUser.hash(password));
    }

    @Test
    void a_revocation_ends_the_grace_period_once_and_waits_for_no_unreachable_node() {
        states.put("a", State.OUT_OF_REACH);
        Revocations first = Revocations.NONE.with(List.of("default", "unknown"), "1\nuser x");
        desired = desired("{}", "new", "old").revoking(first);
        runUntilIdle();

        assertThat(takes(stored, "old")).isFalse();
        assertThat(takes(stored, "new")).isTrue();
        assertThat(stored.revocations()).containsOnlyKeys("default");
        assertThat(held).containsEntry("b", stored).containsEntry("c", stored);

        states.clear();
        desired = desired("{}", "newer", "old").revoking(first);
        runUntilIdle();

        assertThat(takes(stored, "new")).isTrue();
    }

    @Test
    void a_revocation_is_repeated_when_a_delayed_rotation_of_the_internal_password_ends() {
        states.put("a", State.OUT_OF_REACH);
        desired = desired("{}", "new", "new").revoking(Revocations.NONE.with(List.of("default"), "1"));
        runUntilIdle();

        assertThat(takes(stored, "old")).isFalse();
        assertThat(stored.revocations()).doesNotContainValue(Revocations.idOf("1"));

        states.clear();
        runUntilIdle();

        assertThat(stored.setPasswords()).containsExactly("new");
        assertThat(stored.revocations()).containsEntry("default", Revocations.idOf("1"));

        states.put("a", State.OUT_OF_REACH);
        desired = desired("{}", "new", "routine").revoking(desired.revocations());
        runUntilIdle();

        assertThat(stored.revocations()).containsEntry("default", Revocations.idOf("1"));
    }

    @Test
    void a_removed_user_keeps_its_revocation_so_that_adding_it_again_repeats_nothing() {
        Revocations request = Revocations.NONE.with(List.of("shop"), "1");
        desired = DesiredRuntimeConfig.of(
                        SpecYaml.spec("auth: {users: [{name: shop, rules: '+get', secretRef: {name: shop}}]}"),
                        Map.of("default", "old", "shop", "old"),
                        Optional.of("old"))
                .revoking(request);
        runUntilIdle();
        desired = desired("{}", "old", "old").revoking(request);
        runUntilIdle();

        assertThat(stored.users()).containsOnlyKeys("default");
        assertThat(stored.revocations()).containsEntry("shop", Revocations.idOf("1"));
    }

    @Test
    void a_revocation_waits_until_the_new_password_can_be_read() {
        desired = DesiredRuntimeConfig.of(SpecYaml.spec("{}"), Map.of(), Optional.of("old"))
                .revoking(Revocations.NONE.with(List.of("default"), "1"));

        assertThat(runUntilIdle().reason()).isEqualTo("SecretMissing");
        assertThat(stored.revocations()).isEmpty();
    }

    @Test
    void a_config_change_is_validated_on_a_replica_and_applied_to_the_master_last() {
        desired = desired("config: {save: ''}", "old", "old");

        assertThat(runUntilIdle().reason()).isEqualTo("ConfigApplied");
        assertThat(calls).containsExactly("try b", "send b", "send a", "send c");
    }

    @Test
    void acl_rules_of_the_default_user_are_validated_on_a_replica_first() {
        desired = desired("auth: {defaultUser: {rules: '~* +@read'}}", "old", "old");

        assertThat(runUntilIdle().reason()).isEqualTo("ConfigApplied");
        assertThat(calls).startsWith("try b");
        assertThat(ProfileText.of(stored)).contains("user default ~* +@read\n").doesNotContain("nopass");
    }

    @Test
    void protected_mode_is_off_exactly_while_the_default_user_needs_no_password() {
        for (boolean passwordless : List.of(true, false)) {
            desired = desired(
                    "{config: {hz: wrong}, auth: {defaultUser: {passwordless: %s}}}".formatted(passwordless),
                    "old",
                    "old");

            while (!(step() instanceof Idle)) {
                String text = ProfileText.of(stored);
                assertThat(text.contains("config protected-mode no\n")).isEqualTo(text.contains("nopass"));
            }

            assertThat(ProfileText.of(stored).contains("user default nopass\n")).isEqualTo(passwordless);
            assertThat(takes(stored, "old")).isTrue();
        }
    }

    @Test
    void disabling_passwordless_access_applies_even_if_no_replica_is_reachable_to_validate_it() {
        desired = desired("auth: {defaultUser: {passwordless: true}}", "old", "old");
        runUntilIdle();
        assertThat(ProfileText.of(stored)).contains("nopass");
        states.putAll(Map.of("a", State.DOWN, "b", State.DOWN));

        desired = desired("auth: {defaultUser: {rules: +get}}", "old", "old");

        assertThat(runUntilIdle().message()).startsWith("spec.auth.defaultUser is waiting");
        assertThat(held.get("c")).isEqualTo(stored);
        assertThat(ProfileText.of(stored)).doesNotContain("nopass");
    }

    @Test
    void the_all_nodes_service_enables_replicaset_proxy_persistent() {
        assertThat(stored.config()).containsOnlyKeys(DesiredRuntimeConfig.ANNOUNCE_MASTER_PORT);
        desired = desired("services: {allNodes: {}}", "old", "old");

        runUntilIdle();

        assertThat(stored.config()).containsEntry("replicaset-proxy-persistent", "yes");
    }

    @Test
    void a_new_set_enables_sentinel_announce_master_port_as_optional_config() {
        runUntilIdle();

        assertThat(calls).isEmpty();
        assertThat(ProfileText.of(stored)).contains("\noptional-config replicaset-sentinel-announce-master-port yes\n");
    }

    @Test
    void an_existing_set_gets_sentinel_announce_master_port_only_if_its_spec_sets_it() {
        stored = stored.withConfig(Map.of(), Map.of());
        runUntilIdle();
        assertThat(stored.config()).isEmpty();

        desired = desired("services: {sentinelAnnouncesMasterPort: true}", "old", "old");
        runUntilIdle();
        assertThat(stored.config()).containsEntry(DesiredRuntimeConfig.ANNOUNCE_MASTER_PORT, "yes");

        desired = desired("services: {sentinelAnnouncesMasterPort: false}", "old", "old");
        runUntilIdle();
        assertThat(stored.config()).containsEntry(DesiredRuntimeConfig.ANNOUNCE_MASTER_PORT, "no");
    }

    @Test
    void a_config_change_waits_for_a_reachable_replica_to_validate_it() {
        states.putAll(Map.of("a", State.DOWN, "b", State.DOWN));
        desired = desired("config: {hz: x}", "old", "old");

        assertThat(runUntilIdle().message())
                .isEqualTo("spec.config[hz] is waiting for a reachable replica to validate it");
        assertThat(calls).isEmpty();
    }

    @Test
    void a_config_change_skips_validation_if_every_node_fails_to_start() {
        held.keySet().forEach(node -> states.put(node, State.REFUSES_TO_RUN));
        desired = desired("config: {hz: x}", "old", "old");

        assertThat(runUntilIdle().reason()).isEqualTo("ConfigApplied");
        assertThat(stored.config()).containsKey("hz");
    }

    @Test
    void a_rejected_setting_is_not_stored_and_does_not_block_user_or_password_changes() {
        desired = desired(
                "{config: {hz: wrong}, auth: {users: [{name: u, rules: +get, secretRef: {name: s}}]}}", "new", "new");

        assertThat(runUntilIdle().reason()).isEqualTo("ConfigRejected");
        assertThat(stored.config()).containsOnlyKeys(DesiredRuntimeConfig.ANNOUNCE_MASTER_PORT);
        assertThat(stored.users()).containsKey("u");
        assertThat(stored.setPasswords()).containsExactly("new");
        assertThat(published).isEqualTo("new");
    }

    @Test
    void a_setting_that_needs_a_restart_is_reported_until_all_nodes_have_restarted() {
        desired = desired("config: {databases: '4', hz: x}", "old", "old");
        isUpToDate = false;
        assertThat(runUntilIdle().message()).startsWith("spec.config[databases]: takes effect only at startup");

        isUpToDate = true;
        assertThat(runUntilIdle().reason()).isEqualTo("ConfigApplied");
    }

    @Test
    void the_grace_period_of_an_old_password_starts_when_all_serving_nodes_accept_the_new_one() {
        states.put("a", State.OUT_OF_REACH);
        desired = desired("{}", "new", "old");
        assertThat(runUntilIdle().message()).isEqualTo("Not confirmed by a");
        assertThat(published).isEqualTo("old");

        now = now.plusSeconds(9_000);
        states.clear();
        assertThat(runUntilIdle().until()).contains(now.plusSeconds(3_600));
        assertThat(held.values()).allMatch(profile -> takes(profile, "old") && takes(profile, "new"));

        now = now.plusSeconds(3_600);
        assertThat(runUntilIdle().until()).isEmpty();
        assertThat(held.values()).allMatch(profile -> !takes(profile, "old") && takes(profile, "new"));
    }

    @Test
    void a_missing_password_secret_is_reported_and_changes_no_node() {
        desired = DesiredRuntimeConfig.of(SpecYaml.spec("{}"), Map.of(), Optional.empty());

        assertThat(runUntilIdle().reason()).isEqualTo("SecretMissing");
        assertThat(calls).isEmpty();
    }

    @Test
    void an_outdated_stored_config_is_resent_with_a_higher_serial_number_than_any_node_has() {
        RuntimeConfig ahead = stored.after(stored.serial() + 5);
        held.put("a", ahead);

        assertThat(runUntilIdle().reason()).isEqualTo("ConfigApplied");
        assertThat(held.values()).allMatch(profile -> profile.serial() > ahead.serial());
    }

    @Test
    void no_sequence_of_password_changes_and_node_failures_causes_a_lockout() {
        Random random = new Random(13);
        for (int i = 0; i < 5_000; i++) {
            switch (random.nextInt(12)) {
                case 0 ->
                    desired = desired(
                            "auth: {rotationGraceSeconds: 0}", "c" + random.nextInt(3), "n" + random.nextInt(3));
                case 1 -> states.put(List.of("a", "b", "c").get(random.nextInt(3)), State.OUT_OF_REACH);
                case 2 -> states.clear();
                default -> {}
            }
            assertNobodyIsLockedOut("seed 13, step " + i + ": " + step());
        }
        states.clear();
        assertThat(runUntilIdle().reason()).isEqualTo("ConfigApplied");
        assertThat(stored.setPasswords()).containsExactly(desired.setPassword().orElseThrow());
    }

    private void assertNobodyIsLockedOut(String where) {
        for (RuntimeConfig node : held.values()) {
            String proven = node.setPasswords().getFirst();
            assertThat(takes(node, published)).as(where).isTrue();
            assertThat(stored.setPasswords()).as(where).contains(proven);
            assertThat(held.values())
                    .as(where)
                    .allMatch(caller -> caller.setPasswords().contains(proven));
        }
    }

    /// A change that happens while the operator is down. [#step] keeps no state, so every step simulates an
    /// operator restart.
    enum Meanwhile {
        NOTHING,
        THE_SECRETS_ARE_CHANGED_BACK,
        THE_SECRETS_ARE_CHANGED_AGAIN,
        A_REPLICA_IS_OUT_OF_REACH,
        THE_MASTER_IS_OUT_OF_REACH
    }

    @ParameterizedTest
    @EnumSource
    void a_password_rotation_finishes_after_an_operator_restart_at_any_step(Meanwhile meanwhile) {
        int steps = new ProfilePlannerTest().rotate("new", Integer.MAX_VALUE);
        assertThat(steps).isGreaterThan(20);
        for (int last = 0; last <= steps; last++) {
            ProfilePlannerTest set = new ProfilePlannerTest();
            set.rotate("new", last);
            String wanted = switch (meanwhile) {
                case THE_SECRETS_ARE_CHANGED_BACK -> "old";
                case THE_SECRETS_ARE_CHANGED_AGAIN -> "newer";
                case NOTHING, A_REPLICA_IS_OUT_OF_REACH, THE_MASTER_IS_OUT_OF_REACH -> "new";
            };
            set.states.put("a", meanwhile == Meanwhile.A_REPLICA_IS_OUT_OF_REACH ? State.OUT_OF_REACH : State.ANSWERS);
            set.states.put("c", meanwhile == Meanwhile.THE_MASTER_IS_OUT_OF_REACH ? State.OUT_OF_REACH : State.ANSWERS);
            set.rotate(wanted, 100);
            set.states.clear();
            set.rotate(wanted, 100);

            assertThat(set.published).as("after step %d", last).isEqualTo(wanted);
            assertThat(set.held.values()).as("after step %d", last).allSatisfy(node -> {
                assertThat(node.setPasswords()).containsExactly(wanted);
                assertThat(node.users().values()).flatMap(AclUser::passwords).hasSize(1);
            });
        }
    }

    /// Rotates the client and internal passwords to `password`, and checks after each step that clients and nodes
    /// can still authenticate.
    ///
    /// @return the number of steps taken
    private int rotate(String password, int maxSteps) {
        desired = desired("auth: {rotationGraceSeconds: 0}", password, password);
        int steps = 0;
        while (steps < maxSteps && !(step() instanceof Idle)) {
            steps++;
            assertNobodyIsLockedOut("step " + steps + " towards " + password);
        }
        return steps;
    }
}
