package io.redisreplicaset.datanode.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redisreplicaset.datanode.resp.RequestParser;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts between RESP requests and text: one line per request, with single spaces between arguments.
public final class RequestText {
    private RequestText() {}

    /// Encodes the requests as RESP, one character per byte.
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

    /// Decodes RESP requests. A keepalive newline becomes an empty line.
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

    /// Decodes RESP requests, each into its arguments.
    public static List<byte[][]> words(byte[] wire) {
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
