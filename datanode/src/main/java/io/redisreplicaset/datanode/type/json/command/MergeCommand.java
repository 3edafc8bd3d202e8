package io.redisreplicaset.datanode.type.json.command;

import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.store.JsonChildren;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonInput;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.List;

/// JSON.MERGE, which applies a JSON Merge Patch (RFC 7396) to each match.
///
/// As in RedisJSON, a patch for a missing key or member is stored as it is, with its nulls. A patch that is itself null
/// sets the match to null.
final class MergeCommand {
    private final Invocation in;
    private final JsonWrite write;
    private final JsonDocument document;

    /// Whether one match can see the edits of another, so that a [Draft] must record them.
    private boolean overlaps;

    private MergeCommand(Invocation in, JsonWrite write, JsonDocument document) {
        this.in = in;
        this.write = write;
        this.document = document;
    }

    static void register(CommandTable table, JsonWrite.Factory writes) {
        table.add(JsonCommands.define("merge", -4, "2.6.0", "Applies a JSON Merge Patch to the values at a path.")
                .arguments("key path value [FORMAT=format(STRING|JSON)]")
                .complexity("O(N) for each match of the path, where N is the size of the patch")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.UPDATES_AND_REMOVES)
                .largeValue(3)
                .readsArgumentsInPlace()
                .runs(writes.handler("json.merge", MergeCommand::run)));
    }

    private static void run(Invocation in, JsonWrite write) {
        for (int i = 4; i < in.count(); i += 2) {
            if (!in.is(i, "format")) {
                throw ErrorReply.syntax();
            }
            JsonArguments.requireTextFormat(in, i + 1);
        }
        PathArgument path = PathArgument.at(in, 2);
        JsonDocument document = JsonArguments.document(in, in.lookupWrite(1));
        JsonInput patch = write.readValue(3, null);
        if (document == null) {
            if (!path.isRoot()) {
                throw JsonErrors.notAtRoot();
            }
            write.create(1, patch);
            write.add(SetCommands.effect(1, JsonLocation.ROOT));
            in.reply().ok();
        } else if (new MergeCommand(in, write, document).plan(path, patch.node())) {
            in.reply().ok();
        } else {
            in.reply().nil();
        }
    }

    /// Returns whether the path leads anywhere.
    private boolean plan(PathArgument path, JsonNode patch) {
        List<Match> matches = write.locate(path, document);
        Draft root = new Draft(document.node());
        if (matches.isEmpty()) {
            JsonLocation member = path.newMember(document.node());
            if (member == null || !root.canAdd(member)) {
                return false;
            }
            write.edits().set(document, member, patch);
            write.add(SetCommands.effect(1, member));
            return true;
        }
        overlaps = !Match.areDisjoint(matches);
        for (Match match : matches) {
            account(match.location());
            Draft value = overlaps ? root.find(match.location()) : Draft.forOnePass(match.node());
            if (value != null) {
                merge(value, match.location(), patch);
                write.add(Effect.of(Effect.Name.MERGE, match.location()).borrowing(3, 4));
            }
        }
        return true;
    }

    private void merge(Draft value, JsonLocation location, JsonNode patch) {
        if (patch.kind() != JsonKind.OBJECT || (!value.isObject() && !removesMembers(patch))) {
            set(value, location, patch);
            return;
        }
        if (!value.isObject()) {
            set(value, location, JsonNode.EMPTY_OBJECT);
        }
        for (JsonChildren members = patch.children(); members.next(); ) {
            JsonLocation member = location.member(members.name());
            account(member);
            Draft old = value.child(member);
            if (members.value().kind() != JsonKind.NULL) {
                merge(old == null ? value.put(member, JsonNode.NULL) : old, member, members.value());
            } else if (old != null) {
                value.remove(member);
                write.edits().remove(document, member);
            }
        }
    }

    private void account(JsonLocation location) {
        if (overlaps) {
            write.consider(location);
        } else {
            in.spend(1);
        }
    }

    private void set(Draft value, JsonLocation location, JsonNode replacement) {
        value.replace(replacement);
        write.edits().set(document, location, replacement);
    }

    /// Whether a patch has a null outside its arrays. If not, it can be stored whole instead of member by member.
    private boolean removesMembers(JsonNode patch) {
        for (JsonChildren members = patch.children(); members.next(); ) {
            in.spend(1);
            JsonNode member = members.value();
            if (member.kind() == JsonKind.NULL || (member.kind() == JsonKind.OBJECT && removesMembers(member))) {
                return true;
            }
        }
        return false;
    }
}
