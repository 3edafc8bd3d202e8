package io.redisreplicaset.operator.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The reply to `REPLICASET STATUS` as a map. Unknown fields are ignored.
///
/// Getters with a default tolerate a missing field, because older releases may not report it. A field that is present
/// must have the requested type.
public final class StatusMap {
    // The limits of [#abridged]. A data node reports at most 32 rows of a kind that the operator reads.
    private static final int MAX_TEXT_CHARS = 1024;
    private static final int MAX_ROWS = 64;

    private final Map<String, RespReply> fields;

    private StatusMap(Map<String, RespReply> fields) {
        this.fields = fields;
    }

    /// Thrown if a status field is missing or has an unexpected type.
    public static final class MissingField extends IOException {
        private static final long serialVersionUID = 1;

        public MissingField(String name, String wanted) {
            super("the node's status has no field '" + name + "' that is " + wanted);
        }
    }

    /// Converts a status reply to a map of its fields.
    ///
    /// @throws MissingField if the reply is not an array of name-value pairs
    public static StatusMap of(RespReply reply) throws MissingField {
        if (!(reply instanceof RespReply.Sequence(List<RespReply> flat)) || flat.size() % 2 != 0) {
            throw new MissingField("", "a map");
        }
        Map<String, RespReply> fields = HashMap.newHashMap(flat.size() / 2);
        for (int i = 0; i < flat.size(); i += 2) {
            fields.put(text(flat.get(i), "(a name)"), flat.get(i + 1));
        }
        return new StatusMap(fields);
    }

    /// Like [#of], but cuts long texts and arrays of rows, for fields that end up in a status, an Event or a log.
    public static StatusMap abridged(RespReply reply) throws MissingField {
        StatusMap map = of(reply);
        map.fields.replaceAll((_, value) -> abridge(value));
        return map;
    }

    private static RespReply abridge(RespReply value) {
        return switch (value) {
            case RespReply.Bulk(String text) -> text.length() > MAX_TEXT_CHARS ? cut(text) : value;
            case RespReply.Text(String text) -> text.length() > MAX_TEXT_CHARS ? cut(text) : value;
            case RespReply.Sequence(List<RespReply> elements) -> {
                boolean hasRows = !elements.isEmpty() && elements.getFirst() instanceof RespReply.Sequence;
                yield new RespReply.Sequence(elements.stream()
                        .limit(hasRows ? MAX_ROWS : elements.size())
                        .map(StatusMap::abridge)
                        .toList());
            }
            case RespReply.Failure _, RespReply.IntegerReply _, RespReply.Absent _ -> value;
        };
    }

    private static RespReply cut(String text) {
        return new RespReply.Bulk(RespReader.beginning(text, MAX_TEXT_CHARS));
    }

    public String text(String name) throws MissingField {
        return text(field(name, "text"), name);
    }

    public String text(String name, String ifMissing) throws MissingField {
        return fields.containsKey(name) ? text(name) : ifMissing;
    }

    /// Returns all fields whose values are bulk strings.
    public Map<String, String> textFields() {
        Map<String, String> texts = new HashMap<>();
        fields.forEach((name, value) -> {
            if (value instanceof RespReply.Bulk(String text)) {
                texts.put(name, text);
            }
        });
        return texts;
    }

    public long integer(String name) throws MissingField {
        return integer(field(name, "a whole number"), name);
    }

    public long integer(String name, long ifMissing) throws MissingField {
        return fields.containsKey(name) ? integer(name) : ifMissing;
    }

    public boolean flag(String name) throws MissingField {
        return integer(name) != 0;
    }

    public boolean flag(String name, boolean ifMissing) throws MissingField {
        return fields.containsKey(name) ? flag(name) : ifMissing;
    }

    public boolean has(String name) {
        return fields.containsKey(name);
    }

    /// Whether a reply has a field, without the cost of building the map.
    public static boolean has(RespReply reply, String name) {
        if (reply instanceof RespReply.Sequence(List<RespReply> flat)) {
            for (int i = 0; i < flat.size(); i += 2) {
                if (flat.get(i) instanceof RespReply.Bulk(String field) && field.equals(name)) {
                    return true;
                }
            }
        }
        return false;
    }

    public List<String> texts(String name) throws MissingField {
        List<String> all = new ArrayList<>();
        for (RespReply element : sequence(name)) {
            all.add(text(element, name));
        }
        return all;
    }

    /// Like [#texts], for a field that may be absent.
    public List<String> textsOrNone(String name) throws MissingField {
        return has(name) ? texts(name) : List.of();
    }

    /// Returns a field that is an array of arrays. The inner elements keep their RESP types.
    public List<List<RespReply>> rows(String name) throws MissingField {
        List<List<RespReply>> all = new ArrayList<>();
        for (RespReply element : sequence(name)) {
            if (!(element instanceof RespReply.Sequence(List<RespReply> row))) {
                throw new MissingField(name, "an array of arrays");
            }
            all.add(row);
        }
        return all;
    }

    private List<RespReply> sequence(String name) throws MissingField {
        if (field(name, "an array") instanceof RespReply.Sequence(List<RespReply> elements)) {
            return elements;
        }
        throw new MissingField(name, "an array");
    }

    private RespReply field(String name, String wanted) throws MissingField {
        RespReply value = fields.get(name);
        if (value == null) {
            throw new MissingField(name, wanted);
        }
        return value;
    }

    public static String text(RespReply value, String name) throws MissingField {
        return switch (value) {
            case RespReply.Bulk(String text) -> text;
            case RespReply.Text(String text) -> text;
            case RespReply.Absent _ -> "";
            case RespReply.Failure _, RespReply.IntegerReply _, RespReply.Sequence _ ->
                throw new MissingField(name, "text");
        };
    }

    public static long integer(RespReply value, String name) throws MissingField {
        if (value instanceof RespReply.IntegerReply(long number)) {
            return number;
        }
        throw new MissingField(name, "a whole number");
    }
}
