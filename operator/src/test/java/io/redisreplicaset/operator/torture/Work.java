package io.redisreplicaset.operator.torture;

import static java.util.Collections.nCopies;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Generates and runs one client's operations. To cover another data type, add it to [ElementContainer], [Counter] or
/// [GrowingList], or add its verbs here and its check to [Checker].
final class Work {
    static final List<String> QUEUES = List.of("queue:0", "queue:1");
    static final List<String> REGISTERS = List.of("register:0", "register:1", "register:2", "register:3");

    /// The weights of the operations. Pushes outnumber pops, so that the final queues reveal loss and reordering.
    private static final List<Verb> MIX = Stream.of(
                    nCopies(45, Verb.ADD),
                    nCopies(7, Verb.REMOVE),
                    nCopies(10, Verb.APPEND),
                    nCopies(10, Verb.PUSH),
                    nCopies(6, Verb.POP),
                    nCopies(7, Verb.SWAP),
                    nCopies(9, Verb.COUNT),
                    nCopies(3, Verb.READ_LENGTH),
                    nCopies(3, Verb.READ_COUNT))
            .flatMap(Collection::stream)
            .toList();

    /// Longer than a failover takes, so that a reply that a quorum releases late is still read.
    private static final Duration REPLY_TIMEOUT = Duration.ofMillis(2_500);

    /// The size of each client's own range of element numbers.
    private static final long ELEMENTS_A_CLIENT = 10_000_000;

    private static final int REMEMBERED = 100;

    private final SplittableRandom random;
    private final List<ElementContainer> containers;
    private final List<GrowingList> lists;
    private final List<Counter> counters;
    private final Deque<Added> added = new ArrayDeque<>();
    private long nextElement;

    private record Added(ElementContainer home, long element) {}

    /// A reply, and what it says about whether the command was executed.
    private record Answer(Outcome outcome, long number) {
        static final Answer NONE = new Answer(Outcome.UNKNOWN, 0);
        static final Answer REFUSED = new Answer(Outcome.FAILED, 0);
    }

    /// @param hasModules whether the servers have JSON and Bloom filters
    Work(int client, SplittableRandom random, boolean hasModules) {
        containers = Stream.of(ElementContainer.values())
                .filter(each -> hasModules || !each.needsModule())
                .toList();
        lists = Stream.of(GrowingList.values())
                .filter(each -> hasModules || !each.needsModule())
                .toList();
        counters = Stream.of(Counter.values())
                .filter(each -> hasModules || !each.needsModule())
                .toList();
        this.random = random;
        nextElement = (client + 1) * ELEMENTS_A_CLIENT;
    }

    /// Runs the next operation, or `pipeline` of them if it is an addition.
    List<Operation> next(NodeConnection connection, ConnectionInfo contact, int pipeline) {
        Verb verb = oneOf(MIX);
        return switch (verb) {
            case ADD -> add(connection, contact, pipeline);
            case REMOVE -> added.isEmpty() ? add(connection, contact, 1) : List.of(remove(connection, contact));
            case APPEND, READ_LENGTH -> List.of(grow(verb, connection, contact));
            case PUSH, POP -> List.of(queue(verb, connection, contact));
            case SWAP -> List.of(swap(connection, contact));
            case COUNT, READ_COUNT -> List.of(count(verb, connection, contact));
        };
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private List<Operation> add(NodeConnection connection, ConnectionInfo contact, int count) {
        ElementContainer home = oneOf(containers);
        long first = nextElement;
        nextElement += count;
        long began = System.nanoTime();
        List<RespReply> replies = pipeline(
                connection,
                LongStream.range(first, nextElement).mapToObj(home::adding).toList());
        long ended = System.nanoTime();
        List<Operation> done = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Answer answer = i < replies.size() ? classifyAddition(replies.get(i)) : Answer.NONE;
            done.add(new Operation(
                    Verb.ADD, home.key, first + i, answer.number(), answer.outcome(), began, ended, contact));
        }
        if (done.getFirst().outcome() == Outcome.OK && home != ElementContainer.FILTER && added.size() < REMEMBERED) {
            added.add(new Added(home, first));
        }
        return done;
    }

    private static Answer classifyAddition(RespReply reply) {
        if (reply instanceof RespReply.Sequence(List<RespReply> ofItems)) {
            return classifyAddition(ofItems.getFirst());
        }
        return reply instanceof RespReply.IntegerReply(long count) && count == 0 ? Answer.REFUSED : classify(reply);
    }

    private Operation remove(NodeConnection connection, ConnectionInfo contact) {
        Added old = added.remove();
        List<String> words = old.home().removing(old.element());
        return timed(Verb.REMOVE, old.home().key, old.element(), contact, () -> execute(connection, words));
    }

    private Operation grow(Verb verb, NodeConnection connection, ConnectionInfo contact) {
        GrowingList list = oneOf(lists);
        long element = verb.isRead() ? 0 : nextElement++;
        List<String> words = verb.isRead() ? list.measuring() : list.appending(element);
        return timed(verb, list.key, element, contact, () -> {
            if (list == GrowingList.JSON_ARRAY && !verb.isRead()) {
                createDocument(connection, list.key, "[]");
            }
            Answer length = verb.isRead() ? read(connection, words) : execute(connection, words);
            return new Answer(length.outcome(), length.number() / list.unit());
        });
    }

    private Operation queue(Verb verb, NodeConnection connection, ConnectionInfo contact) {
        String queue = oneOf(QUEUES);
        long element = verb == Verb.PUSH ? nextElement++ : 0;
        List<String> words =
                verb == Verb.PUSH ? List.of("RPUSH", queue, String.valueOf(element)) : List.of("LPOP", queue);
        return timed(verb, queue, element, contact, () -> execute(connection, words));
    }

    private Operation count(Verb verb, NodeConnection connection, ConnectionInfo contact) {
        Counter counter = oneOf(counters);
        return timed(verb, counter.object, 0, contact, () -> {
            if (counter == Counter.JSON_NUMBER && !verb.isRead()) {
                createDocument(connection, counter.object, "0");
            }
            return verb.isRead() ? read(connection, counter.reading()) : execute(connection, counter.increasing());
        });
    }

    /// A JSON write needs its document. If this fails, that write is refused.
    private static void createDocument(NodeConnection connection, String key, String json) throws IOException {
        execute(connection, List.of("JSON.SET", key, "$", json, "NX"));
    }

    /// Compare-and-set with WATCH, MULTI and EXEC. It fails if another client writes first.
    private Operation swap(NodeConnection connection, ConnectionInfo contact) {
        String register = oneOf(REGISTERS);
        long element = nextElement++;
        long[] replaced = {0};
        Operation done = timed(Verb.SWAP, register, element, contact, () -> {
            Answer watched = execute(connection, List.of("WATCH", register));
            Answer present = read(connection, List.of("GET", register));
            if (watched.outcome() != Outcome.OK || present.outcome() != Outcome.OK) {
                return Answer.REFUSED;
            }
            replaced[0] = present.number();
            if (execute(connection, List.of("MULTI")).outcome() != Outcome.OK) {
                return Answer.REFUSED;
            }
            execute(connection, List.of("SET", register, String.valueOf(element)));
            return execute(connection, List.of("EXEC"));
        });
        return new Operation(
                done.verb(),
                done.object(),
                element,
                replaced[0],
                done.outcome(),
                done.began(),
                done.ended(),
                done.contact());
    }

    // ------------------------------------------------------------------ commands

    private interface Call {
        Answer get() throws IOException;
    }

    private static Operation timed(Verb verb, String object, long element, ConnectionInfo contact, Call call) {
        long began = System.nanoTime();
        Answer answer;
        try {
            answer = call.get();
        } catch (IOException lost) {
            answer = Answer.NONE;
        }
        return new Operation(
                verb, object, element, answer.number(), answer.outcome(), began, System.nanoTime(), contact);
    }

    private static Answer execute(NodeConnection connection, List<String> words) throws IOException {
        return classify(connection.call(REPLY_TIMEOUT, words));
    }

    /// Sends all commands, and returns the replies that arrive before a timeout or a disconnect.
    private static List<RespReply> pipeline(NodeConnection connection, List<List<String>> commands) {
        List<RespReply> replies = new ArrayList<>();
        try {
            connection.sendAll(commands);
            while (replies.size() < commands.size()) {
                replies.add(connection.poll(REPLY_TIMEOUT, REPLY_TIMEOUT).orElseThrow(SocketTimeoutException::new));
            }
        } catch (IOException lost) {
            // The remaining commands have an unknown outcome.
        }
        return replies;
    }

    /// Classifies a reply. Any error means "not executed", except NOQUORUM, which means an unknown outcome.
    private static Answer classify(RespReply reply) {
        return switch (reply) {
            case RespReply.Text _ -> new Answer(Outcome.OK, 0);
            case RespReply.Sequence(List<RespReply> elements) -> {
                boolean isWhole = elements.stream().noneMatch(RespReply.Failure.class::isInstance);
                yield new Answer(isWhole ? Outcome.OK : Outcome.FAILED, 0);
            }
            case RespReply.IntegerReply(long number) -> new Answer(Outcome.OK, number);
            case RespReply.Bulk(String text) -> new Answer(Outcome.OK, Long.parseLong(text));
            case RespReply.Absent _ -> Answer.REFUSED;
            case RespReply.Failure(String error) -> error.startsWith("NOQUORUM") ? Answer.NONE : Answer.REFUSED;
        };
    }

    /// Runs a read command. A null reply counts as 0.
    private static Answer read(NodeConnection connection, List<String> words) throws IOException {
        RespReply reply = connection.call(REPLY_TIMEOUT, words);
        return reply instanceof RespReply.Absent ? new Answer(Outcome.OK, 0) : classify(reply);
    }
}
