package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.type.json.text.JsonNumbers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/// Random JSON values as maps, lists, strings, longs, doubles and booleans. Their sizes cluster around the limits of
/// inline values and chunks.
final class DocumentModel {
    private static final int[] COUNTS = {0, 1, 2, 3, 5, 8, 33, 127, 129, 254, 257, 700};
    private static final int[] LENGTHS = {0, 1, 5, 20, 127, 128, 3000, 8185, 8193, 20_000};

    private final Random random;

    DocumentModel(Random random) {
        this.random = random;
    }

    /// Returns a value of roughly `budget` bytes or fewer.
    Object value(int budget) {
        int kind = random.nextInt(budget < 16 ? 4 : 10);
        return switch (kind) {
            case 0 -> random.nextLong() >> random.nextInt(64);
            case 1 -> random.nextBoolean() ? random.nextInt(100_000) / 100.0 : random.nextGaussian();
            case 2 -> random.nextBoolean();
            case 3, 4, 5 -> text(budget);
            case 6, 7 -> list(budget);
            default -> map(budget);
        };
    }

    List<Object> list(int budget) {
        List<Object> list = new ArrayList<>();
        int count = pick(COUNTS, budget / 4);
        for (int i = 0; i < count; i++) {
            list.add(value(budget / count));
        }
        return list;
    }

    Map<String, Object> map(int budget) {
        Map<String, Object> map = new LinkedHashMap<>();
        int count = pick(COUNTS, budget / 8);
        for (int i = 0; i < count; i++) {
            map.put(name(), value(budget / count));
        }
        return map;
    }

    String name() {
        return (random.nextInt(1500) == 0 ? text(Integer.MAX_VALUE) : "k") + random.nextInt(2000);
    }

    String text(int budget) {
        String unit = random.nextBoolean() ? "x" : "é\"😀\n";
        return unit.repeat(pick(LENGTHS, budget) / bytes(unit).length);
    }

    private int pick(int[] choices, int max) {
        return Math.min(choices[random.nextInt(choices.length)], max);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String print(Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(DocumentModel::print).collect(Collectors.joining(",", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(member -> print(member.getKey()) + ":" + print(member.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
            case String text -> '"' + text.replace("\"", "\\\"").replace("\n", "\\n") + '"';
            case Double number -> numberText(number);
            default -> value.toString();
        };
    }

    static String numberText(double value) {
        byte[] text = new byte[JsonNumbers.MAX_LENGTH];
        return new String(text, 0, JsonNumbers.write(value, text, 0), StandardCharsets.US_ASCII);
    }
}
