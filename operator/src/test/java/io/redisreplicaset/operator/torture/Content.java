package io.redisreplicaset.operator.torture;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// One node's data at the end of a trial. The string keys of the maps are the names in [Operation#object].
///
/// @param elements the elements of each container, sorted by number unless the data type is ordered
/// @param lists the elements of each [GrowingList], in order
/// @param queues the remaining elements of each queue, in order
/// @param registers the element in each register; 0 if it was never set
/// @param counters the value of each [Counter], and of [BusyClients#UNFINISHED_SCRIPTS]
record Content(
        Map<ElementContainer, List<Element>> elements,
        Map<String, List<Long>> lists,
        Map<String, List<Long>> queues,
        Map<String, Long> registers,
        Map<String, Long> counters) {
    /// @param value the stored value or score, which equals `number` unless the data is corrupt
    record Element(long number, long value) {
        static Element of(long number) {
            return new Element(number, number);
        }
    }

    Content {
        elements = Map.copyOf(elements);
        lists = Map.copyOf(lists);
        queues = Map.copyOf(queues);
        registers = Map.copyOf(registers);
        counters = Map.copyOf(counters);
    }

    /// Describes how this replica's data differs from its master's.
    List<String> differencesFrom(Content master) {
        List<String> differences = new ArrayList<>();
        elements.forEach((home, own) -> {
            List<Element> wanted = master.elements.getOrDefault(home, List.of());
            if (!own.equals(wanted)) {
                differences.add(home + ": " + countNotIn(own, wanted) + " elements missing, " + countNotIn(wanted, own)
                        + " too many");
            }
        });
        if (!lists.equals(master.lists)) {
            differences.add("other lists");
        }
        if (!queues.equals(master.queues)) {
            differences.add("other queues");
        }
        if (!registers.equals(master.registers)) {
            differences.add("registers " + registers + " for " + master.registers);
        }
        if (!counters.equals(master.counters)) {
            differences.add("counters " + counters + " for " + master.counters);
        }
        return differences;
    }

    private static long countNotIn(List<Element> some, List<Element> others) {
        Set<Element> known = new HashSet<>(some);
        return others.stream().filter(element -> !known.contains(element)).count();
    }
}
