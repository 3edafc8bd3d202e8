package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.torture.Content.Element;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Reads all workload data from one node, in batches that keep the replies small.
final class ContentReader {
    private static final int BATCH_SIZE = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final NodeConnection connection;

    ContentReader(NodeConnection connection) {
        this.connection = connection;
    }

    /// @param history names the elements that cannot be listed. JSON and Bloom keys are read only if it uses them
    Content read(List<Operation> history) throws IOException {
        Set<String> used = history.stream().map(Operation::object).collect(Collectors.toSet());
        Map<ElementContainer, List<Element>> elements = Map.of(
                ElementContainer.KEYS, keys(sentTo(ElementContainer.KEYS, history)),
                ElementContainer.JSON_OBJECT, members(sentTo(ElementContainer.JSON_OBJECT, history)),
                ElementContainer.FILTER, items(sentTo(ElementContainer.FILTER, history)),
                ElementContainer.SET, scan("SSCAN", ElementContainer.SET.key, 1),
                ElementContainer.SORTED_SET, inOrderOfScores(),
                ElementContainer.HASH, scan("HSCAN", ElementContainer.HASH.key, 2),
                ElementContainer.ANNOUNCED, scan("SSCAN", ElementContainer.ANNOUNCED.key, 1));
        Map<String, List<Long>> lists = new HashMap<>();
        for (GrowingList list : GrowingList.values()) {
            lists.put(list.key, list.needsModule() && !used.contains(list.key) ? List.of() : list(list));
        }
        Map<String, List<Long>> queues = new HashMap<>();
        for (String queue : Work.QUEUES) {
            queues.put(queue, queue(queue));
        }
        Map<String, Long> registers = new HashMap<>();
        for (String register : Work.REGISTERS) {
            registers.put(register, number(execute(List.of("GET", register))));
        }
        Map<String, Long> counters = new HashMap<>();
        for (Counter counter : Counter.values()) {
            boolean isAbsent = counter.needsModule() && !used.contains(counter.object);
            counters.put(counter.object, isAbsent ? 0 : number(execute(counter.reading())));
        }
        counters.put(BusyClients.UNFINISHED_SCRIPTS, number(execute(List.of("GET", BusyClients.UNFINISHED_SCRIPTS))));
        return new Content(elements, lists, queues, registers, counters);
    }

    // ------------------------------------------------------------------ elements

    /// The elements that clients tried to add to a container, in batches.
    private static List<List<Long>> sentTo(ElementContainer home, List<Operation> history) {
        return history.stream()
                .filter(operation -> operation.verb() == Operation.Verb.ADD
                        && operation.object().equals(home.key))
                .map(Operation::element)
                .sorted()
                .gather(Gatherers.windowFixed(BATCH_SIZE))
                .toList();
    }

    /// A union path returns only values, so a member with a wrong value counts as missing.
    private List<Element> members(List<List<Long>> asked) throws IOException {
        List<Element> there = new ArrayList<>();
        for (List<Long> part : asked) {
            String path =
                    part.stream().map(element -> "\"e" + element + "\"").collect(Collectors.joining(",", "$[", "]"));
            jsonNumbers(execute(List.of("JSON.GET", ElementContainer.JSON_OBJECT.key, path)))
                    .forEach(value -> there.add(Element.of(value)));
        }
        return there;
    }

    private List<Element> items(List<List<Long>> asked) throws IOException {
        List<Element> there = new ArrayList<>();
        for (List<Long> part : asked) {
            List<RespReply> found = sequence(execute(Stream.concat(
                            Stream.of("BF.MEXISTS", ElementContainer.FILTER.key),
                            part.stream().map(String::valueOf))
                    .toList()));
            for (int i = 0; i < part.size(); i++) {
                if (found.get(i).equals(new RespReply.IntegerReply(1))) {
                    there.add(Element.of(part.get(i)));
                }
            }
        }
        return there;
    }

    private List<Element> keys(List<List<Long>> asked) throws IOException {
        Map<Long, Long> there = new TreeMap<>();
        for (List<Long> part : asked) {
            Stream<String> words = part.stream().map(element -> ElementContainer.KEYS.key + element);
            List<Long> values =
                    numbers(execute(Stream.concat(Stream.of("MGET"), words).toList()));
            for (int i = 0; i < part.size(); i++) {
                if (values.get(i) != 0) {
                    there.put(part.get(i), values.get(i));
                }
            }
        }
        return elements(there);
    }

    /// Scans a set or hash, and drops the duplicates that a scan may return.
    ///
    /// @param width the number of reply items per element
    private List<Element> scan(String command, String key, int width) throws IOException {
        Map<Long, Long> there = new TreeMap<>();
        String cursor = "0";
        do {
            List<RespReply> reply =
                    sequence(execute(List.of(command, key, cursor, "COUNT", String.valueOf(BATCH_SIZE))));
            cursor = text(reply.getFirst());
            List<RespReply> words = sequence(reply.getLast());
            for (int at = 0; at < words.size(); at += width) {
                if (!text(words.get(at)).equals(Counter.NAME)) {
                    there.put(number(words.get(at)), number(words.get(at + width - 1)));
                }
            }
        } while (!cursor.equals("0"));
        return elements(there);
    }

    private static List<Element> elements(Map<Long, Long> values) {
        return values.entrySet().stream()
                .map(entry -> new Element(entry.getKey(), entry.getValue()))
                .toList();
    }

    private List<Element> inOrderOfScores() throws IOException {
        List<Element> elements = new ArrayList<>();
        int from = 0;
        List<RespReply> words;
        do {
            String last = String.valueOf(from + BATCH_SIZE - 1);
            words = sequence(execute(
                    List.of("ZRANGE", ElementContainer.SORTED_SET.key, String.valueOf(from), last, "WITHSCORES")));
            for (int at = 0; at < words.size(); at += 2) {
                if (!text(words.get(at)).equals(Counter.NAME)) {
                    elements.add(new Element(number(words.get(at)), number(words.get(at + 1))));
                }
            }
            from += BATCH_SIZE;
        } while (!words.isEmpty());
        return elements;
    }

    // ------------------------------------------------------------------ lists

    private List<Long> list(GrowingList list) throws IOException {
        List<Long> elements = new ArrayList<>();
        List<Long> part;
        do {
            RespReply reply = execute(list.reading(elements.size(), BATCH_SIZE));
            part = switch (list) {
                case STRING -> GrowingList.split(text(reply));
                case LIST -> numbers(reply);
                case JSON_ARRAY -> jsonNumbers(reply);
            };
            elements.addAll(part);
        } while (!part.isEmpty());
        return elements;
    }

    private List<Long> queue(String key) throws IOException {
        List<Long> elements = new ArrayList<>();
        List<Long> part;
        do {
            String first = String.valueOf(elements.size());
            part = numbers(execute(List.of("LRANGE", key, first, String.valueOf(elements.size() + BATCH_SIZE - 1))));
            elements.addAll(part);
        } while (!part.isEmpty());
        return elements;
    }

    // ------------------------------------------------------------------ replies

    private static List<Long> numbers(RespReply reply) throws IOException {
        List<Long> numbers = new ArrayList<>();
        for (RespReply element : sequence(reply)) {
            numbers.add(number(element));
        }
        return numbers;
    }

    /// Parses a JSON array of integers. A null reply counts as an empty one.
    private static List<Long> jsonNumbers(RespReply reply) throws IOException {
        String array = reply instanceof RespReply.Absent ? "[]" : text(reply);
        return array.equals("[]")
                ? List.of()
                : Stream.of(array.substring(1, array.length() - 1).split(",", -1))
                        .map(Long::valueOf)
                        .toList();
    }

    /// Parses a reply as a number. A null reply counts as 0.
    private static long number(RespReply reply) throws IOException {
        return reply instanceof RespReply.Absent ? 0 : Long.parseLong(text(reply));
    }

    private static String text(RespReply reply) throws IOException {
        if (reply instanceof RespReply.Bulk(String text)) {
            return text;
        }
        throw new IOException("expected a string, got " + reply);
    }

    private static List<RespReply> sequence(RespReply reply) throws IOException {
        if (reply instanceof RespReply.Sequence(List<RespReply> elements)) {
            return elements;
        }
        throw new IOException("expected an array, got " + reply);
    }

    private RespReply execute(List<String> words) throws IOException {
        RespReply reply = connection.call(TIMEOUT, words);
        if (reply instanceof RespReply.Failure(String error)) {
            throw new IOException(words.getFirst() + " was refused: " + error);
        }
        return reply;
    }
}
