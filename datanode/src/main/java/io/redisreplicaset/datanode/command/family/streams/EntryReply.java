package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.value.StreamEntries;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamValue;

/// Writes stream entries to a reply, each as an ID and its field-value pairs.
final class EntryReply {
    private EntryReply() {}

    static void id(RespWriter reply, StreamId id) {
        reply.bulk(Ids.bytes(id));
    }

    /// Writes the iterator's current entry.
    static void entry(RespWriter reply, StreamEntries entry) {
        reply.array(2);
        idAndFields(reply, entry);
    }

    /// Writes the iterator's current entry for XREADGROUP with CLAIM.
    static void claimed(RespWriter reply, StreamEntries entry, long idleMillis, long deliveries) {
        reply.array(4);
        idAndFields(reply, entry);
        reply.integer(idleMillis);
        reply.integer(deliveries);
    }

    private static void idAndFields(RespWriter reply, StreamEntries entry) {
        id(reply, entry.id());
        reply.array(2 * entry.fields());
        entry.forEachField((field, value) -> {
            reply.bulk(field);
            reply.bulk(value);
        });
    }

    /// Writes the entry with this ID.
    ///
    /// @return false, without writing anything, if there is no such entry
    static boolean entry(RespWriter reply, StreamValue stream, StreamId id) {
        StreamEntries entry = stream.entries(id, id, false);
        if (!entry.next()) {
            return false;
        }
        entry(reply, entry);
        return true;
    }

    /// Writes the iterator's next entries as an array.
    ///
    /// @param max the maximum number of entries; 0 for all
    static void entries(RespWriter reply, StreamEntries entries, long max) {
        int mark = reply.length();
        int count = 0;
        while ((max == 0 || count < max) && entries.next()) {
            entry(reply, entries);
            count++;
        }
        reply.insertArrayHeader(mark, count);
    }
}
