package io.redisreplicaset.datanode.type.json.command;

import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.path.MatchViews;
import io.redisreplicaset.datanode.type.json.path.PathBudget;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonInput;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.text.FloatPrecision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// JSON.SET and JSON.MSET.
final class SetCommands {
    private static final String COMPLEXITY = "O(N) where N is the size of the old and new values at all matches";
    private static final byte[] FPHA = Ascii.bytes("FPHA");

    private enum Condition {
        NONE,
        NX,
        XX
    }

    private record Options(Condition condition, @Nullable FloatPrecision precision) {}

    /// The places that a value is stored in: either existing values, or one new member.
    private record Places(List<JsonLocation> locations, boolean isNewMember) {}

    private SetCommands() {}

    static void register(CommandTable table, JsonWrite.Factory writes) {
        table.add(JsonCommands.define("set", -4, "1.0.0", "Sets the values at a path, or creates a document.")
                .arguments("key path value [condition(NX|XX)] [FPHA=precision(BF16|FP16|FP32|FP64)]"
                        + " [FORMAT=format(STRING|JSON)]")
                .complexity(COMPLEXITY)
                .flags(WRITE, DENYOOM)
                .key(KeyUse.UPDATES)
                .largeValue(3)
                .readsArgumentsInPlace()
                .runs(writes.handler("json.set", SetCommands::set)));
        table.add(JsonCommands.define("mset", -4, "2.6.0", "Sets values in several documents atomically.")
                .arguments("triplet(key path value)...")
                .complexity(COMPLEXITY)
                .flags(WRITE, DENYOOM)
                .keys(new KeySpec.Range(1, -1, 3, KeyUse.UPDATES))
                .largeValues(index -> index > 0 && index % 3 == 0)
                .readsArgumentsInPlace()
                .runs(writes.handler("json.mset", SetCommands::mset)));
    }

    private static void set(Invocation in, JsonWrite write) {
        Options options = options(in);
        Condition condition = options.condition();
        PathArgument path = PathArgument.at(in, 2);
        JsonDocument document = JsonArguments.document(in, in.lookupWrite(1));
        JsonInput value = write.readValue(3, options.precision());
        List<JsonLocation> locations;
        if (document == null ? condition == Condition.XX : path.isRoot() && condition == Condition.NX) {
            locations = List.of();
        } else if (path.isRoot()) {
            write.create(1, value);
            locations = List.of(JsonLocation.ROOT);
        } else if (document == null) {
            throw JsonErrors.notAtRoot();
        } else {
            Places places = places(write, path, document, condition);
            locations = places.isNewMember()
                    ? places.locations().stream()
                            .filter(new Draft(document.node())::canAdd)
                            .toList()
                    : places.locations();
            locations.forEach(location -> write.edits().set(document, location, value.node()));
        }
        List<byte[]> precision = options.precision() == null
                ? List.of()
                : List.of(FPHA, Ascii.bytes(options.precision().name()));
        for (JsonLocation location : locations) {
            write.add(effect(1, location).withOptions(precision));
        }
        if (locations.isEmpty()) {
            in.reply().nil();
        } else {
            in.reply().ok();
        }
    }

    /// The effect of storing the value that is two arguments after its key.
    static Effect effect(int keyIndex, JsonLocation location) {
        return Effect.of(Effect.Name.SET, location).onKey(keyIndex).borrowing(keyIndex + 2, keyIndex + 3);
    }

    private static Options options(Invocation in) {
        Condition condition = Condition.NONE;
        FloatPrecision precision = null;
        for (int i = 4; i < in.count(); i++) {
            if (condition == Condition.NONE && (in.is(i, "nx") || in.is(i, "xx"))) {
                condition = in.is(i, "nx") ? Condition.NX : Condition.XX;
            } else if (in.is(i, "format")) {
                JsonArguments.requireTextFormat(in, ++i);
            } else if (in.is(i, "fpha")) {
                precision = precision(in, JsonArguments.required(in, ++i));
            } else {
                throw ErrorReply.syntax();
            }
        }
        return new Options(condition, precision);
    }

    private static FloatPrecision precision(Invocation in, int index) {
        for (FloatPrecision precision : FloatPrecision.values()) {
            if (in.is(index, Ascii.lowerCase(precision.name()))) {
                return precision;
            }
        }
        throw new ErrorReply("ERR invalid FPHA type");
    }

    private static Places places(JsonWrite write, PathArgument path, JsonDocument document, Condition condition) {
        if (condition != Condition.NX) {
            List<JsonLocation> existing = MatchViews.locations(Match.outermost(write.locate(path, document)));
            if (!existing.isEmpty() || condition == Condition.XX) {
                return new Places(existing, false);
            }
        }
        JsonLocation member = path.newMember(document.node());
        return new Places(member == null ? List.of() : List.of(member), true);
    }

    /// One key of a JSON.MSET, which may name it several times.
    private static final class KeyPlan {
        /// The stored document, against which all paths are evaluated; null if the key is missing.
        final @Nullable JsonDocument stored;

        /// The document that the key will have after the triplets so far.
        @Nullable
        JsonDocument document;

        final Draft draft;

        KeyPlan(@Nullable JsonDocument stored) {
            this.stored = stored;
            this.document = stored;
            this.draft = new Draft(stored == null ? JsonNode.NULL : stored.node());
        }
    }

    private static void mset(Invocation in, JsonWrite write) {
        if (in.count() % 3 != 1) {
            throw JsonErrors.wrongArity(in);
        }
        Map<KeyBytes, KeyPlan> plans = new HashMap<>();
        PathBudget budget = PathBudget.of(in);
        for (int i = 1; i < in.count(); i += 3) {
            int keyIndex = i;
            KeyPlan plan = plans.computeIfAbsent(
                    new KeyBytes(in.bytes(i)), _ -> new KeyPlan(JsonArguments.document(in, in.lookupWrite(keyIndex))));
            planTriplet(write, plan, keyIndex, new PathArgument(in, in.bytes(i + 1), budget));
        }
        in.reply().ok();
    }

    private static void planTriplet(JsonWrite write, KeyPlan plan, int keyIndex, PathArgument path) {
        if (path.isRoot()) {
            write.consider(JsonLocation.ROOT);
            JsonInput value = write.readValue(keyIndex + 2, null);
            plan.document = write.create(keyIndex, value);
            plan.draft.replace(value.node());
            write.add(effect(keyIndex, JsonLocation.ROOT));
            return;
        }
        if (plan.stored == null || plan.document == null) {
            throw JsonErrors.notAtRoot();
        }
        Places places = places(write, path, plan.stored, Condition.NONE);
        JsonNode value = write.readValue(keyIndex + 2, null).node();
        for (JsonLocation location : places.locations()) {
            write.consider(location);
            if (store(plan.draft, location, places.isNewMember(), value)) {
                write.edits().set(plan.document, location, value);
                write.add(effect(keyIndex, location));
            }
        }
    }

    /// Records the value in the draft. As in RedisJSON, it is skipped if an earlier triplet has removed its place, or
    /// has already added the new member.
    private static boolean store(Draft root, JsonLocation location, boolean isNewMember, JsonNode value) {
        if (!isNewMember) {
            Draft existing = root.find(location);
            if (existing != null) {
                existing.replace(value);
            }
            return existing != null;
        }
        if (!root.canAdd(location)) {
            return false;
        }
        Objects.requireNonNull(root.find(location.parent())).put(location, value);
        return true;
    }
}
