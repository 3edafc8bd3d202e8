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
    /// @param turns the commands and delays of the section, in order
    record Section(String heading, List<Turn> turns) {}

    /// @param client the client's letter, `a` by default; empty for a line that is not a command
    /// @param said the command as written in the file
    /// @param followed the expected lines after the command
    record Turn(String place, String client, String said, List<String> followed) {
        byte[][] words() {
            byte[] bytes = said.getBytes(StandardCharsets.ISO_8859_1);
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
                List<Turn> turns = sections.getLast().turns;
                int mark = line.indexOf("> ");
                if (mark == 0 || mark == 1) {
                    turns.add(new Turn(
                            name + " line " + (i + 1) + ": " + line,
                            mark == 0 ? "a" : line.substring(0, 1),
                            line.substring(mark + 2),
                            new ArrayList<>()));
                } else if (line.startsWith("... ")) {
                    turns.add(new Turn(name + " line " + (i + 1), "", line.substring(4), List.of()));
                } else {
                    turns.getLast().followed.add(line);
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
