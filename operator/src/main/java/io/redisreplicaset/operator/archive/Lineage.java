package io.redisreplicaset.operator.archive;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Orders the archives of the sets that have had one name. No clock takes part, since they come from different
/// clusters.
///
/// A child *succeeds* its parent unless the parent has grown since the child began. In that case two sets ran side by
/// side, and only the user knows which one counts. The same holds for two children of one parent.
public record Lineage(List<Member> members) {
    /// One archive.
    ///
    /// @param parent empty if its set began with other data, or if it was begun without an [Ancestry]
    /// @param length the sum of its streams' last segment numbers, which grows as long as its archiver has a
    ///     master. It matters only for a parent, and for an archive that cannot be restored
    public record Member(String name, Optional<Ancestry.Parent> parent, long length, boolean isRestorable) {}

    /// The restorable archives that no restorable one succeeds. Several mean a fork, or unrelated sets.
    public List<String> heads() {
        return members.stream()
                .filter(member ->
                        member.isRestorable && restorableSuccessors(member.name).isEmpty())
                .map(Member::name)
                .toList();
    }

    /// The heads that succeed an archive.
    public List<String> headsAfter(String name) {
        return heads().stream().filter(restorableSuccessors(name)::contains).toList();
    }

    private List<String> restorableSuccessors(String name) {
        return members.stream()
                .filter(member -> member.isRestorable && predecessors(member).contains(name))
                .map(Member::name)
                .toList();
    }

    /// The archives that cannot be restored although they may be later than this one.
    public List<String> unrestorableAfter(String name) {
        List<String> earlier = members.stream()
                .flatMap(member -> predecessors(member).stream())
                .toList();
        return members.stream()
                .filter(member -> !member.isRestorable && member.length > 0 && !earlier.contains(member.name))
                .filter(member ->
                        member.parent.isEmpty() || predecessors(member).contains(name))
                .map(Member::name)
                .toList();
    }

    /// The archives that no head but this one succeeds, the oldest first.
    public List<String> supersededBy(String name) {
        return member(name).map(this::predecessors).orElse(List.of()).stream()
                .filter(earlier -> headsAfter(earlier).equals(List.of(name)))
                .toList();
    }

    /// The archives that one succeeds, the oldest first. A renamed directory may have made a cycle.
    private List<String> predecessors(Member member) {
        List<String> names = new ArrayList<>();
        Optional<Member> next = succeeded(member);
        while (next.isPresent() && !next.get().equals(member) && !names.contains(next.get().name)) {
            names.addFirst(next.get().name);
            next = succeeded(next.get());
        }
        return names;
    }

    private Optional<Member> succeeded(Member child) {
        return child.parent.flatMap(parent -> member(parent.name()).filter(found -> found.length <= parent.length()));
    }

    public Optional<Member> member(String name) {
        return members.stream().filter(member -> member.name.equals(name)).findFirst();
    }
}
