package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.source.CutoverMode;
import io.redisreplicaset.operator.source.SourceOrigin;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class CutoverRequestTest {
    private static final OriginStatus IMPORTED = SourceOrigin.imported("east:6379");
    private static final ImportingSet FOLLOWING = set(SourceState.FOLLOWING, IMPORTED);

    /// A set whose `spec.source` is `east`.
    private static ImportingSet set(@Nullable SourceState state, @Nullable OriginStatus origin) {
        RedisReplicaSet set = SpecYaml.set("orders", "{source: {host: east}}");
        set.setStatus(RedisReplicaSetStatus.empty().toBuilder()
                .source(state == null ? null : new SourceStatus(state, null, "abc"))
                .origin(origin)
                .build());
        return ImportingSet.of(set);
    }

    private static OriginStatus cutOver(String from, CutoverMode mode) {
        return SourceOrigin.cutOver(from, "", Optional.of(mode), Instant.EPOCH);
    }

    @ParameterizedTest
    @EnumSource
    void an_earlier_cutover_from_another_source_is_no_success(CutoverMode mode) {
        var request = new CutoverRequest(set(SourceState.CUT_OVER, cutOver("west:6379", CutoverMode.SAFE)), mode);

        assertThat(request.doneEarlier()).isEmpty();
        assertThatThrownBy(request::annotation).hasMessageContaining("nothing was done");
    }

    @ParameterizedTest
    @EnumSource
    void a_repeated_command_succeeds_only_with_a_record_of_the_source_in_the_spec(CutoverMode mode) {
        OriginStatus origin = cutOver("east:6379", mode);

        assertThat(new CutoverRequest(set(SourceState.CUT_OVER, origin), mode).doneEarlier())
                .hasValueSatisfying(message -> assertThat(message)
                        .contains("earlier, at 1970-01-01T00:00:00Z")
                        .endsWith("The source was not checked now"));
        assertThat(new CutoverRequest(set(SourceState.CUT_OVER, null), mode).doneEarlier())
                .isEmpty();
        assertThat(new CutoverRequest(set(SourceState.YIELDED, origin), mode).doneEarlier())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_request_waits_for_a_master_and_unless_forced_for_its_link(CutoverMode mode) {
        RedisReplicaSet masterless = SpecYaml.set("orders", "{source: {host: east}}");
        masterless.setStatus(RedisReplicaSetStatus.empty().toBuilder()
                .source(new SourceStatus(SourceState.CONNECTING, null, null))
                .build());

        assertThat(new CutoverRequest(ImportingSet.of(masterless), mode).awaitsLink())
                .isTrue();
        assertThat(new CutoverRequest(set(SourceState.CONNECTING, IMPORTED), mode).awaitsLink())
                .isEqualTo(mode != CutoverMode.FORCED);
        assertThat(new CutoverRequest(set(SourceState.FAILING, IMPORTED), mode).awaitsLink())
                .isFalse();
    }

    @Test
    void a_refused_request_is_no_success_although_the_status_has_an_earlier_cutover() throws PluginException {
        ImportingSet set = set(SourceState.HOLDS_DATA, cutOver("west:6379", CutoverMode.SAFE));

        assertThat(new CutoverRequest(set, CutoverMode.FORCED).outcome(set)).isEmpty();
    }

    @Test
    void a_cutover_from_another_source_or_of_a_weaker_mode_is_no_success() {
        var request = new CutoverRequest(FOLLOWING, CutoverMode.SAFE);

        assertThatThrownBy(() -> request.outcome(set(SourceState.CUT_OVER, cutOver("west:6379", CutoverMode.SAFE))))
                .hasMessageContaining("from west:6379, not from east:6379");
        assertThatThrownBy(() -> request.outcome(set(SourceState.CUT_OVER, cutOver("east:6379", CutoverMode.FORCED))))
                .hasMessageContaining("was forced");
    }

    @Test
    void a_cleared_source_status_is_a_success_only_with_a_new_origin() throws PluginException {
        var request = new CutoverRequest(FOLLOWING, CutoverMode.SAFE);

        assertThat(request.outcome(set(null, IMPORTED))).isEmpty();
        assertThat(request.outcome(set(null, cutOver("east:6379", CutoverMode.SAFE))))
                .hasValueSatisfying(message -> assertThat(message).startsWith("Cut over from east:6379"));
    }

    @Test
    void reopening_a_set_that_has_yielded_succeeds_once_it_is_in_use() throws PluginException {
        ImportingSet yielded = set(SourceState.YIELDED, null);
        var request = new CutoverRequest(yielded, CutoverMode.FORCED);

        assertThat(request.annotation()).isEqualTo("force:abc");
        assertThat(request.outcome(yielded)).isEmpty();
        assertThat(request.outcome(set(null, null))).isPresent();
    }
}
