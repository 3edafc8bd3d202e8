package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.text.GlobPattern;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Builds a map reply in insertion order. Also has helpers for simple RESP values.
final class Fields {
    static final RespValue OK = new RespValue.Simple("OK");

    private final Map<String, String> values = new LinkedHashMap<>();

    Fields add(String name, String value) {
        values.put(name, value);
        return this;
    }

    Fields add(String name, long value) {
        return add(name, Long.toString(value));
    }

    Map<String, String> asMap() {
        return Collections.unmodifiableMap(values);
    }

    RespValue reply() {
        return new RespValue.Mapping(values.entrySet().stream()
                .flatMap(field -> Stream.of(bulk(field.getKey()), bulk(field.getValue())))
                .toList());
    }

    static RespValue bulk(String text) {
        return new RespValue.Bulk(LosslessUtf8.encode(text));
    }

    static RespValue array(RespValue... elements) {
        return new RespValue.Sequence(List.of(elements));
    }

    static RespValue array(Stream<RespValue> elements) {
        return new RespValue.Sequence(elements.toList());
    }

    static RespValue hostAndPort(Address address) {
        return array(bulk(address.host()), bulk(Integer.toString(address.port())));
    }

    /// Parses a non-negative integer. Returns -1 if the word is not one.
    static long natural(String word) {
        byte[] bytes = LosslessUtf8.encode(word);
        return DecimalText.isLong(bytes, 0, bytes.length)
                ? Math.max(-1, DecimalText.parse(bytes, 0, bytes.length))
                : -1;
    }

    static boolean matches(String pattern, String name) {
        return GlobPattern.matches(LosslessUtf8.encode(pattern), LosslessUtf8.encode(name));
    }
}
