package io.redisreplicaset.datanode.command.family.sets;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.family.shared.KeyDeletion;
import io.redisreplicaset.datanode.command.family.shared.RandomElements;
import io.redisreplicaset.datanode.command.family.shared.RandomElements.Drawn;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.SetValue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/// Members drawn at random: SPOP and SRANDMEMBER.
final class SetRandomCommands {
    private static final byte[] SREM = Ascii.bytes("SREM");

    /// The maximum number of members in one propagated SREM.
    private static final int MEMBERS_PER_SREM = 1024;

    private SetRandomCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.SET, "spop", -2, "1.0.0", "Pops random members from a set.")
                .arguments("key [count:integer@3.2.0]")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .runs(SetRandomCommands::pop));
        table.add(define(CommandGroup.SET, "srandmember", -2, "1.0.0", "Picks set members at random.")
                .arguments("key [count:integer@2.6.0]")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(SetRandomCommands::draw));
    }

    private static void pop(Invocation in) {
        if (in.count() > 3) {
            throw ErrorReply.syntax();
        }
        if (in.count() == 3) {
            popSome(
                    in,
                    in.longArgument(
                            2, 0, Long.MAX_VALUE, ErrorReply.notPositive().text()));
            return;
        }
        StoredKey key = in.lookupWrite(1);
        SetValue set = in.set(key);
        if (key == null || set == null) {
            in.reply().nil();
            return;
        }
        byte[] member = set.random(ThreadLocalRandom.current());

        in.reply().bulk(member);
        boolean _ = set.remove(member);
        in.event(KeyspaceEvents.SET, "spop", 1);
        in.removeIfEmpty(1, key, set);
        in.touched(1);
        in.changed();
        in.propagateInstead(SREM, in.bytes(1), member);
    }

    private static void popSome(Invocation in, long count) {
        StoredKey key = in.lookupWrite(1);
        SetValue set = in.set(key);
        if (key == null || set == null || count == 0) {
            in.reply().set(0);
            return;
        }
        if (count >= set.size()) {
            SetCommands.reply(in, set);
            in.changed(set.size());
            in.database().remove(key);
            in.event(KeyspaceEvents.SET, "spop", 1);
            in.event(KeyspaceEvents.GENERIC, "del", 1);
            KeyDeletion.propagate(in, Directives.LAZY_SERVER_DELETE);
        } else {
            List<byte[]> chosen = new ArrayList<>();
            HeapBudget budget = new HeapBudget(in);
            distinct(in, set, count, member -> {
                budget.take(member);
                chosen.add(member);
            });
            long commands = Math.ceilDiv(chosen.size(), MEMBERS_PER_SREM);
            new HeapBudget(in).takeChanges(commands, commands * in.request().length(1));
            in.reply().set(chosen.size());
            chosen.forEach(in.reply()::bulk);
            chosen.forEach(member -> {
                boolean _ = set.remove(member);
            });
            in.event(KeyspaceEvents.SET, "spop", 1);
            in.changed(chosen.size());
            propagateRemoval(in, chosen);
        }
        in.touched(1);
    }

    private static void propagateRemoval(Invocation in, List<byte[]> members) {
        for (int from = 0; from < members.size(); from += MEMBERS_PER_SREM) {
            List<byte[]> words = new ArrayList<>(List.of(SREM, in.bytes(1)));
            words.addAll(members.subList(from, Math.min(members.size(), from + MEMBERS_PER_SREM)));
            in.propagateInstead(words.toArray(byte[][]::new));
        }
    }

    private static void distinct(Invocation in, SetValue set, long count, Consumer<byte[]> chosen) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        RandomElements.<Boolean>distinct(
                in,
                count,
                set.size(),
                () -> drawn(set.random(random)),
                each -> set.forEach(member -> each.accept(drawn(member))),
                member -> chosen.accept(member.element().bytes()));
    }

    private static Drawn<Boolean> drawn(byte[] member) {
        return new Drawn<>(new KeyBytes(member), true);
    }

    private static void draw(Invocation in) {
        if (in.count() > 3) {
            throw ErrorReply.syntax();
        }
        long count = in.count() == 3 ? RandomElements.count(in, 2) : 1;
        SetValue set = in.set(in.lookupRead(1));
        if (in.count() == 2) {
            if (set == null) {
                in.reply().nil();
            } else {
                in.reply().bulk(set.random(ThreadLocalRandom.current()));
            }
            return;
        }
        long drawn = set == null ? 0 : count < 0 ? -count : Math.min(count, set.size());
        in.reply().array((int) Math.min(Integer.MAX_VALUE, drawn));
        if (set == null) {
            return;
        }
        if (count < 0) {
            for (long i = 0; i < drawn; i++) {
                in.reply().bulk(set.random(ThreadLocalRandom.current()));
            }
        } else {
            distinct(in, set, count, in.reply()::bulk);
        }
    }
}
