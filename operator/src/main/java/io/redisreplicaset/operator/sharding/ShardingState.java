package io.redisreplicaset.operator.sharding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// What the operator stores in a sharded set's status, always by compare-and-swap.
///
/// @param term the number of the latest round
/// @param members the shards that may own slots; a round needs all of them
/// @param layout the last known owners; the round's result while that is being assigned
/// @param retired by index, the UID of the last replica set that was released for deletion. It never joins again,
///     so a delayed deletion is harmless.
/// @param admitted the replica sets of the latest round, each with the epoch up to which its losses are reported
public record ShardingState(
        long term,
        Set<Integer> members,
        SlotLayout layout,
        Map<Integer, String> retired,
        Optional<Round> round,
        List<Participant> admitted) {
    /// The state of a new sharded set, or of one whose status was lost.
    public static final ShardingState EMPTY =
            new ShardingState(0, Set.of(), SlotLayout.UNASSIGNED, Map.of(), Optional.empty(), List.of());

    /// A master that takes part in a round. It was observed before the term was reserved.
    public record Participant(int shard, String uid, long epoch) {
        private static Participant parse(String text) {
            List<String> parts = ShardSyntax.split("participant", text, ":", 3);
            return new Participant(Integer.parseInt(parts.get(0)), parts.get(1), Long.parseLong(parts.get(2)));
        }

        @Override
        public String toString() {
            return shard + ":" + uid + ":" + epoch;
        }
    }

    /// The open round.
    ///
    /// @param isDecided whether the state's layout is this round's result
    /// @param leaving the participants that got no slot and stay frozen until they are deleted
    public record Round(List<Participant> participants, boolean isDecided, Set<Integer> leaving) {
        public Round {
            participants = List.copyOf(participants);
            leaving = Collections.unmodifiableSet(new TreeSet<>(leaving));
        }
    }

    public ShardingState {
        members = Collections.unmodifiableSet(new TreeSet<>(members));
        retired = Collections.unmodifiableMap(new TreeMap<>(retired));
        admitted = List.copyOf(admitted);
    }

    /// Parses the result of [#text]. An empty text is [#EMPTY].
    ///
    /// @throws IllegalArgumentException if the text is malformed
    public static ShardingState parse(String text) {
        if (text.isEmpty()) {
            return EMPTY;
        }
        List<String> words = ShardSyntax.split("sharding state", text, " ", 7);
        Map<Integer, String> retired = new TreeMap<>();
        ShardSyntax.list(words.get(3), entry -> ShardSyntax.split("retired shard", entry, ":", 2))
                .forEach(parts -> retired.put(Integer.valueOf(parts.get(0)), parts.get(1)));
        Optional<Round> round = Optional.of(ShardSyntax.list(words.get(4), Participant::parse))
                .filter(participants -> !participants.isEmpty())
                .map(participants -> new Round(participants, words.get(5).equals("1"), indexes(words.get(6))));
        List<Participant> admitted = words.size() > 7 ? ShardSyntax.list(words.get(7), Participant::parse) : List.of();
        return new ShardingState(
                Long.parseLong(words.get(0)),
                indexes(words.get(1)),
                SlotLayout.parse(words.get(2)),
                retired,
                round,
                admitted);
    }

    private static Set<Integer> indexes(String text) {
        return Set.copyOf(ShardSyntax.list(text, Integer::valueOf));
    }

    /// The state as one line.
    public String text() {
        Round open = round.orElseGet(() -> new Round(List.of(), false, Set.of()));
        return String.join(
                " ",
                String.valueOf(term),
                ShardSyntax.listText(members),
                layout.toString(),
                ShardSyntax.listText(retired.entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + entry.getValue())
                        .toList()),
                ShardSyntax.listText(open.participants),
                open.isDecided ? "1" : "0",
                ShardSyntax.listText(open.leaving),
                ShardSyntax.listText(admitted));
    }

    ShardingState withLayout(SlotLayout next) {
        return new ShardingState(term, members, next, retired, round, admitted);
    }

    ShardingState withAdmitted(List<Participant> masters) {
        return new ShardingState(term, members, layout, retired, round, masters);
    }

    /// Admits those of `masters` whose replica sets are not admitted yet.
    ShardingState admitting(List<Participant> masters) {
        List<Participant> next = new ArrayList<>(admitted);
        for (Participant master : masters) {
            if (admitted.stream().noneMatch(known -> known.uid.equals(master.uid))) {
                next.removeIf(known -> known.shard == master.shard);
                next.add(master);
            }
        }
        return withAdmitted(next);
    }

    ShardingState withoutRound() {
        return new ShardingState(term, members, layout, retired, Optional.empty(), admitted);
    }

    ShardingState retiring(int shard, String uid) {
        Set<Integer> remaining = new TreeSet<>(members);
        remaining.remove(shard);
        Map<Integer, String> nextRetired = new TreeMap<>(retired);
        nextRetired.put(shard, uid);
        return new ShardingState(term, remaining, layout, nextRetired, round, admitted);
    }
}
