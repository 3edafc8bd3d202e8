package io.redisreplicaset.datanode.command.family.strings;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.KeyDeletion;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import java.util.function.Predicate;

/// Compare-and-delete, with which clients release a lock: Redis's DELEX and DIGEST, and Valkey's DELIFEQ.
final class CompareCommands {
    private CompareCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STRING, "delifeq", 3, "9.0.0", "Deletes a key if its value equals the argument.")
                .arguments("key value")
                .complexity("O(1)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .runs(CompareCommands::delIfEq));
        table.add(define(CommandGroup.STRING, "delex", -2, "8.4.0", "Deletes a key if its value meets a condition.")
                .arguments("key [condition(IFEQ=ifeq-value|IFNE=ifne-value|IFDEQ=ifdeq-digest|IFDNE=ifdne-digest)]")
                .complexity("O(N)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .keyUseBy(request -> request.count() == 2 ? KeyUse.DELETES : KeyUse.READS_AND_REMOVES)
                .runs(CompareCommands::delEx));
        table.add(define(CommandGroup.STRING, "digest", 2, "8.4.0", "Returns the XXH3 hash of a string.")
                .arguments("key")
                .complexity("O(N)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(CompareCommands::digest));
    }

    private static void delIfEq(Invocation in) {
        deleteIf(in, key -> ValueCondition.IFEQ.holds(in, Invocation.string(key), 2));
    }

    private static void delEx(Invocation in) {
        if (in.count() != 2 && in.count() != 4) {
            throw ErrorReply.wrongArity("delex");
        }
        deleteIf(in, key -> in.count() == 2 || meetsCondition(in, key));
    }

    private static boolean meetsCondition(Invocation in, StoredKey key) {
        if (key.isCollection()) {
            throw new ErrorReply("ERR Key should be of string type if conditions are specified");
        }
        ValueCondition condition = ValueCondition.at(in.request(), 2);
        if (condition == null) {
            throw new ErrorReply("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
        }
        return condition.holds(in, key.string(), 3);
    }

    private static void deleteIf(Invocation in, Predicate<StoredKey> condition) {
        StoredKey key = in.lookupWrite(1);
        if (key != null && condition.test(key)) {
            KeyDeletion.run(in, key, Directives.LAZY_USER_DELETE);
            in.reply().integer(1);
        } else {
            in.reply().integer(0);
        }
    }

    private static void digest(Invocation in) {
        StoredString value = Invocation.string(in.lookupRead(1));
        if (value == null) {
            in.reply().nil();
        } else {
            in.reply().bulk(StringDigest.hex(value));
        }
    }
}
