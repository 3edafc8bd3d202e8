package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A value as the planned edits of a command will leave it. It records only the places that were visited, and reads the
/// rest from the unchanged value.
///
/// JSON.MSET and JSON.MERGE need this, because one part of the command can replace or remove the target of a later one.
final class Draft {
    private JsonNode base;

    /// The visited children. A removed one maps to null.
    private @Nullable Map<JsonLocation, @Nullable Draft> children;

    private final boolean recordsChildren;

    Draft(JsonNode base) {
        this(base, true);
    }

    private Draft(JsonNode base, boolean recordsChildren) {
        this.base = base;
        this.recordsChildren = recordsChildren;
    }

    /// Returns a draft that records nothing, for edits that visit each place only once.
    static Draft forOnePass(JsonNode base) {
        return new Draft(base, false);
    }

    boolean isObject() {
        return base.kind() == JsonKind.OBJECT;
    }

    /// Finds a value in this draft of a whole document; null if it is missing.
    @Nullable
    Draft find(JsonLocation location) {
        if (location.isRoot()) {
            return this;
        }
        Draft parent = find(location.parent());
        return parent == null ? null : parent.child(location);
    }

    /// Whether this draft of a whole document has an object that lacks the member.
    boolean canAdd(JsonLocation member) {
        Draft parent = find(member.parent());
        return parent != null && parent.isObject() && parent.child(member) == null;
    }

    /// Finds a member or element by its location in the document; null if it is missing.
    @Nullable
    Draft child(JsonLocation location) {
        if (children != null && children.containsKey(location)) {
            return children.get(location);
        }
        byte[] name = location.name();
        JsonNode value = name == null ? base.element(location.index()) : base.member(name);
        return value == null ? null : put(location, value);
    }

    Draft put(JsonLocation member, JsonNode value) {
        Draft child = new Draft(value, recordsChildren);
        if (recordsChildren) {
            children().put(member, child);
        }
        return child;
    }

    void remove(JsonLocation member) {
        if (recordsChildren) {
            children().put(member, null);
        }
    }

    void replace(JsonNode value) {
        base = value;
        children = null;
    }

    private Map<JsonLocation, @Nullable Draft> children() {
        if (children == null) {
            children = HashMap.newHashMap(1);
        }
        return children;
    }
}
