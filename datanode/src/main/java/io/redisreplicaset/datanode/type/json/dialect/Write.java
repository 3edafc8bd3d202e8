package io.redisreplicaset.datanode.type.json.dialect;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.type.json.path.JsonPath;
import java.util.ArrayList;
import java.util.List;

/// The part of a request that changes one path of one key. `JSON.MSET` has several.
///
/// @param keyIndex the key's position in the request
/// @param from the position of the first argument after the path
/// @param to the position after the last argument
record Write(Verb verb, Request request, int keyIndex, JsonPath path, int from, int to) {
    /// The commands on the allow-list, named without `JSON.`.
    enum Verb {
        SET(1),
        MSET(1),
        MERGE(1),
        DEL(0),
        FORGET(0),
        CLEAR(0),
        TOGGLE(0),
        NUMINCRBY(1),
        NUMMULTBY(1),
        NUMPOWBY(1),
        STRAPPEND(1),
        ARRAPPEND(1),
        ARRINSERT(2),
        ARRPOP(0),
        ARRTRIM(2);

        private final String command = "json." + Ascii.lowerCase(name());

        /// How many arguments must follow the path.
        private final int operands;

        Verb(int operands) {
            this.operands = operands;
        }

        static Verb of(Request request) {
            for (Verb verb : values()) {
                if (request.is(0, verb.command)) {
                    return verb;
                }
            }
            throw new Disagreement("this command");
        }
    }

    private static final int MSET_STRIDE = 3;

    static List<Write> allOf(Request request) {
        Verb verb = Verb.of(request);
        int count = request.count();
        Disagreement.refuseIf(
                count < 2 + verb.operands || (verb == Verb.MSET && count % MSET_STRIDE != 1),
                "this number of arguments");
        if (verb == Verb.MSET) {
            List<Write> writes = new ArrayList<>();
            for (int key = 1; key < count; key += MSET_STRIDE) {
                writes.add(new Write(verb, request, key, JsonPath.parse(request, key + 1), key + 2, key + 3));
            }
            return List.copyOf(writes);
        }
        Disagreement.refuseIf(verb == Verb.ARRPOP && count > 3 && request.is(2, "format"), "the FORMAT option");
        boolean hasPath = count > 2 + verb.operands;
        JsonPath path = hasPath ? JsonPath.parse(request, 2) : JsonPath.LEGACY_ROOT;
        return List.of(new Write(verb, request, 1, path, hasPath ? 3 : 2, count));
    }
}
