package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.keyspace.ChunkedStringBuilder;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.CollectionValue;

/// Stores new values under a request's keys, notifies watchers and publishes keyspace notifications.
final class ValueWriter {
    private final Invocation in;

    ValueWriter(Invocation in) {
        this.in = in;
    }

    void put(int keyIndex, CollectionValue value, long expireAt) {
        Request request = in.request();
        long sizeBefore = in.database().size();
        in.database().put(request.buffer(), request.offset(keyIndex), request.length(keyIndex), value, expireAt);
        wasPut(keyIndex, sizeBefore);
    }

    void put(int keyIndex, ChunkedStringBuilder value, long expireAt) {
        Request request = in.request();
        long sizeBefore = in.database().size();
        int keyOffset = request.offset(keyIndex);
        in.database().strings().set(request.buffer(), keyOffset, request.length(keyIndex), value, expireAt);
        wasPut(keyIndex, sizeBefore);
    }

    void setArgument(int keyIndex, int valueIndex, long expireAt) {
        Request request = in.request();
        SharedBytes large = request.offHeap(valueIndex);
        if (large == null) {
            set(keyIndex, request.buffer(), request.offset(valueIndex), request.length(valueIndex), expireAt);
            return;
        }
        long sizeBefore = in.database().size();
        in.database()
                .strings()
                .set(request.buffer(), request.offset(keyIndex), request.length(keyIndex), large, expireAt);
        wasPut(keyIndex, sizeBefore);
    }

    void set(int keyIndex, byte[] value, int offset, int length, long expireAt) {
        Request request = in.request();
        long sizeBefore = in.database().size();
        int keyOffset = request.offset(keyIndex);
        int keyLength = request.length(keyIndex);
        in.database().strings().set(request.buffer(), keyOffset, keyLength, value, offset, length, expireAt);
        wasPut(keyIndex, sizeBefore);
    }

    void set(int keyIndex, long number) {
        Request request = in.request();
        long sizeBefore = in.database().size();
        int keyOffset = request.offset(keyIndex);
        int keyLength = request.length(keyIndex);
        in.database().strings().set(request.buffer(), keyOffset, keyLength, number, StoredKey.SAME_EXPIRY);
        wasPut(keyIndex, sizeBefore);
    }

    void setText(int keyIndex, byte[] text) {
        Request request = in.request();
        long sizeBefore = in.database().size();
        int keyOffset = request.offset(keyIndex);
        int keyLength = request.length(keyIndex);
        in.database().strings().setText(request.buffer(), keyOffset, keyLength, text, StoredKey.SAME_EXPIRY);
        wasPut(keyIndex, sizeBefore);
    }

    StoredKey setEdited(int keyIndex, byte[] bytes, int count, long expireAt) {
        Request request = in.request();
        long sizeBefore = in.database().size();
        int keyOffset = request.offset(keyIndex);
        int keyLength = request.length(keyIndex);
        StoredKey key = in.database().strings().setRaw(request.buffer(), keyOffset, keyLength, bytes, count, expireAt);
        wasPut(keyIndex, sizeBefore);
        return key;
    }

    private void wasPut(int keyIndex, long sizeBefore) {
        if (in.database().size() > sizeBefore) {
            in.event(KeyspaceEvents.NEW_KEY, "new", keyIndex);
        }
        in.touched(keyIndex);
    }

    void store(int keyIndex, CollectionValue result, int type, String event) {
        StoredKey before = in.lookupWrite(keyIndex);
        if (result.size() > 0) {
            put(keyIndex, result, StoredKey.NO_EXPIRY);
            in.event(type, event, keyIndex);
            in.changed();
            return;
        }
        result.discard();
        if (before != null) {
            in.delete(keyIndex, before);
        }
    }
}
