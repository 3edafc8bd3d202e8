package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.ValueParts;

/// State shared by all databases in the same `Memory`.
record KeyspaceParts(
        Memory memory,
        KeyHash hashing,
        KeyHashCache hashCache,
        ValueParts values,
        Records records,
        KeyViews views,
        AccessClock access,
        ExpiringHashPositions hashPositions,
        WriteReservation reservation,
        SlotFilter slotFilter) {}
