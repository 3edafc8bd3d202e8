package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.text.QuotedWords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Parses a file of recorded commands and their output. Each section has a sentence as its heading. In a section, `x>
/// words` is a command from client x (`> words` if there is one client), followed by the expected lines.
final class Transcript {
    /// @param steps the commands and delays of the section, in order
    record Section(String heading, List<Step> steps) {}

    /// @param client the client's letter, `a` by default; empty for a line that is not a command
    /// @param input the command as written in the file
    /// @param expectedLines the expected lines after the command
    record Step(String location, String client, String input, List<String> expectedLines) {
        byte[][] words() {
            byte[] bytes = input.getBytes(StandardCharsets.ISO_8859_1);
            return QuotedWords.split(bytes, 0, bytes.length).toArray(byte[][]::new);
        }
    }

    private Transcript() {}

    /// @param name the resource's name under `command/`, without `.txt`
    static List<Section> read(String name) {
        List<Section> sections = new ArrayList<>();
        List<String> lines = text(name).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith("## ")) {
                sections.add(new Section(line.substring(3), new ArrayList<>()));
            } else if (!line.isEmpty() && !sections.isEmpty()) {
                List<Step> steps = sections.getLast().steps;
                int mark = line.indexOf("> ");
                if (mark == 0 || mark == 1) {
                    steps.add(new Step(
                            name + " line " + (i + 1) + ": " + line,
                            mark == 0 ? "a" : line.substring(0, 1),
                            line.substring(mark + 2),
                            new ArrayList<>()));
                } else if (line.startsWith("... ")) {
                    steps.add(new Step(name + " line " + (i + 1), "", line.substring(4), List.of()));
                } else {
                    steps.getLast().expectedLines.add(line);
                }
            }
        }
        return sections;
    }

    private static String text(String name) {
        String resource = "/command/" + name + ".txt";
        try (InputStream in = Objects.requireNonNull(Transcript.class.getResourceAsStream(resource), resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }
}
