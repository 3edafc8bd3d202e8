package io.redisreplicaset.operator.topology.model;

import java.util.Map;
import java.util.Set;

/// The observations that only the decision to stop a data node needs, by data node name.
///
/// @param trialSaves the last finished trial save of each data node
/// @param losingVolume the data nodes whose PVC is being deleted or replaced, so that their next pod starts empty
/// @param unstarted the data nodes whose pod is still `Pending`
/// @param losingTypes the data nodes whose next image is of a release without extended data types, unlike their
///     present one
public record StopFacts(
        Map<String, TrialSave> trialSaves,
        Set<String> losingVolume,
        Set<String> unstarted,
        Set<String> losingTypes,
        MemberChanges changes) {
    public static final StopFacts NONE = new StopFacts(Map.of(), Set.of(), Set.of(), Set.of(), MemberChanges.NONE);

    public StopFacts {
        trialSaves = Map.copyOf(trialSaves);
        losingVolume = Set.copyOf(losingVolume);
        unstarted = Set.copyOf(unstarted);
        losingTypes = Set.copyOf(losingTypes);
    }

    public StopFacts with(Map<String, TrialSave> trials) {
        return new StopFacts(trials, losingVolume, unstarted, losingTypes, changes);
    }
}
