package io.redisreplicaset.datanode.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redisreplicaset.datanode.resp.RequestParser;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Requests as one can read them in a test: a line for each, with single blanks between its words.
public final class RequestText {
    private RequestText() {}

    /// The bytes of these requests on the wire, a character for each.
    public static String wire(String... lines) {
        StringBuilder wire = new StringBuilder();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            wire.append("*" + words.length + "\r\n");
            for (String word : words) {
                wire.append("$" + word.length() + "\r\n" + word + "\r\n");
            }
        }
        return wire.toString();
    }

    /// An empty line on the wire, which is a sign of life, is an empty line here.
    public static List<String> lines(byte[] wire) {
        return lines(words(wire));
    }

    static List<String> lines(List<byte[][]> requests) {
        return requests.stream()
                .map(words -> Stream.of(words)
                        .map(word -> new String(word, ISO_8859_1))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    static List<byte[][]> words(byte[] wire) {
        RequestParser parser = new RequestParser();
        List<byte[][]> requests = new ArrayList<>();
        int at = 0;
        while (at < wire.length && parser.parse(wire, at, wire.length)) {
            at += parser.consumed();
            byte[][] words = new byte[parser.request().count()][];
            for (int i = 0; i < words.length; i++) {
                words[i] = parser.request().bytes(i);
            }
            requests.add(words);
        }
        if (at != wire.length) {
            throw new IllegalStateException("the bytes end in half a request");
        }
        return requests;
    }
}
