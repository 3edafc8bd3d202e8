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
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads all workload data from one node, in batches that keep the replies small.
final class ContentReader {
    private static final int BATCH_SIZE = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final NodeConnection connection;

    ContentReader(NodeConnection connection) {
        this.connection = connection;
    }

    /// @param keys all elements that clients tried to add as individual keys
    Content read(List<Long> keys) throws IOException {
        Map<ElementContainer, List<Element>> elements = Map.of(
                ElementContainer.KEYS, keys(keys),
                ElementContainer.SET, scan("SSCAN", ElementContainer.SET.key, 1),
                ElementContainer.SORTED_SET, inOrderOfScores(),
                ElementContainer.HASH, scan("HSCAN", ElementContainer.HASH.key, 2),
                ElementContainer.ANNOUNCED, scan("SSCAN", ElementContainer.ANNOUNCED.key, 1));
        Map<String, List<Long>> lists = new HashMap<>();
        for (GrowingList list : GrowingList.values()) {
            lists.put(list.key, list(list));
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
            counters.put(counter.object, number(execute(counter.reading())));
        }
        counters.put(BusyClients.UNFINISHED_SCRIPTS, number(execute(List.of("GET", BusyClients.UNFINISHED_SCRIPTS))));
        return new Content(elements, lists, queues, registers, counters);
    }

    // ------------------------------------------------------------------ elements

    private List<Element> keys(List<Long> asked) throws IOException {
        Map<Long, Long> there = new TreeMap<>();
        for (int from = 0; from < asked.size(); from += BATCH_SIZE) {
            List<Long> part = asked.subList(from, Math.min(asked.size(), from + BATCH_SIZE));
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
            part = switch (execute(list.reading(elements.size(), BATCH_SIZE))) {
                case RespReply.Bulk(String text) -> GrowingList.split(text);
                case RespReply reply -> numbers(reply);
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
