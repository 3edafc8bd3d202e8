package io.redisreplicaset.datanode.resp;

import java.util.List;

/// Writes a RESP map with string keys. Counts the fields itself, because a wrong manual count would break the framing.
public final class MapWriter {
    private final RespWriter reply;
    private final int mark;
    private int fields;

    public MapWriter(RespWriter reply) {
        this.reply = reply;
        this.mark = reply.length();
    }

    /// Begins a field. Exactly one value must be written to what this returns.
    public RespWriter field(String name) {
        fields++;
        reply.bulk(name);
        return reply;
    }

    public void text(String name, String value) {
        field(name).bulk(value);
    }

    public void integer(String name, long value) {
        field(name).integer(value);
    }

    /// Writes a boolean field as 1 or 0, in both RESP2 and RESP3.
    public void flag(String name, boolean value) {
        integer(name, value ? 1 : 0);
    }

    public void texts(String name, List<String> values) {
        field(name).texts(values);
    }

    /// Adds `count` fields that were encoded earlier.
    public void encoded(byte[] bytes, int count) {
        fields += count;
        reply.raw(bytes);
    }

    /// Finishes the map by inserting its RESP header, with the field count, before the fields.
    public void end() {
        reply.insertMapHeader(mark, fields);
    }
}
