package io.redisreplicaset.datanode.slots;

import java.util.LinkedHashMap;
import java.util.Map;

/// The part of the reply to `REPLICASET SLOTS` that every data node gives. [SlotMaster#report] adds a master's part.
///
/// @param mapId the ID of the routing map, or empty without one
/// @param crossSlotRequests how many cross-slot requests this process has run as the only shard
public record SlotReport(String mapId, long usedMemory, long maxMemory, long crossSlotRequests) {
    /// Returns a new, modifiable map.
    public Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("map", mapId);
        fields.put("usedMemory", String.valueOf(usedMemory));
        fields.put("maxMemory", String.valueOf(maxMemory));
        fields.put("crossSlotRequests", String.valueOf(crossSlotRequests));
        return fields;
    }
}
