package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Translates a history to the input of `config/torture/porcupine`. Pure.
///
/// The final data becomes a last read of each object. Queues are left to [QueueCheck], because the order of concurrent
/// pushes shows only much later, which makes Porcupine's search exponential.
final class PorcupineHistory {
    private static final long NEVER = Long.MAX_VALUE;

    private final List<Operation> history;
    private final Content content;
    private final boolean includesReads;
    private final long finalReadNanos;

    /// @param includesReads whether reads from any data node that claimed to be the master must be linearizable
    PorcupineHistory(List<Operation> history, Content content, boolean includesReads) {
        this.history = history;
        this.content = content;
        this.includesReads = includesReads;
        this.finalReadNanos = history.stream().mapToLong(Operation::ended).max().orElse(0) + 1;
    }

    /// The client operations that are checked.
    Stream<Operation> operations() {
        return history.stream().filter(op -> switch (op.verb()) {
            case ADD, REMOVE, APPEND, COUNT, SWAP -> op.outcome() != Outcome.FAILED;
            case READ_LENGTH, READ_COUNT ->
                includesReads && op.outcome() == Outcome.OK && op.contact().isWithMaster();
            case PUSH, POP -> false;
        });
    }

    Stream<String> lines() {
        return Stream.concat(operations().map(PorcupineHistory::line), Stream.concat(finalElements(), finalValues()));
    }

    private static String line(Operation op) {
        String action = switch (op.verb()) {
            case ADD -> element(op) + "\tadd";
            case REMOVE -> element(op) + "\tremove";
            case APPEND, COUNT -> "counter\t" + op.object() + "\tincrement";
            case READ_LENGTH, READ_COUNT -> "counter\t" + op.object() + "\tread";
            case SWAP -> "register\t" + op.object() + "\tswap";
            case PUSH, POP -> throw new IllegalStateException("queues have no model");
        };
        long returned = op.outcome() == Outcome.OK ? op.ended() : NEVER;
        return action + "\t" + op.contact().client() + "\t" + op.began() + "\t" + returned + "\t" + op.element() + "\t"
                + op.replyValue();
    }

    private static String element(Operation op) {
        return "element\t" + op.object() + " " + op.element();
    }

    private Stream<String> finalElements() {
        Map<String, Set<Long>> present = new HashMap<>();
        content.elements()
                .forEach((container, elements) -> present.put(
                        container.key,
                        elements.stream().map(Content.Element::number).collect(Collectors.toSet())));
        return history.stream().filter(op -> op.verb() == Verb.ADD).map(op -> {
            boolean isPresent = present.getOrDefault(op.object(), Set.of()).contains(op.element());
            return finalRead(element(op), isPresent ? 1 : 0);
        });
    }

    private Stream<String> finalValues() {
        Stream.Builder<String> reads = Stream.builder();
        content.lists().forEach((name, list) -> reads.add(finalRead("counter\t" + name, list.size())));
        content.registers().forEach((name, value) -> reads.add(finalRead("register\t" + name, value)));
        for (Counter counter : Counter.values()) {
            reads.add(finalRead("counter\t" + counter.object, content.counters().getOrDefault(counter.object, 0L)));
        }
        return reads.build();
    }

    private String finalRead(String object, long value) {
        return object + "\tread\t0\t" + finalReadNanos + "\t" + finalReadNanos + "\t0\t" + value;
    }
}
