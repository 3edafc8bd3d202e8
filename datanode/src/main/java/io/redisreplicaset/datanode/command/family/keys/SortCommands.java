package io.redisreplicaset.datanode.command.family.keys;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.ListValue;
import io.redisreplicaset.datanode.value.SetValue;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// SORT and SORT_RO: sort a list, set or sorted set, optionally looking up other keys with BY and GET.
final class SortCommands {
    private SortCommands() {}

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.GENERIC,
                        "sort",
                        -2,
                        "1.0.0",
                        "Returns or stores the elements of a collection in sorted order.")
                .arguments("""
                        key [BY=by-pattern/pattern:pattern1] [LIMIT=limit(offset:integer count:integer)]
                        [GET=get-pattern/pattern:pattern1...!] [order(ASC|DESC)] [ALPHA=sorting:token]
                        [STORE=destination:key2]
                        """)
                .complexity("O(N+M*log(M))")
                .flags(WRITE, DENYOOM)
                .categories(Category.SET, Category.SORTEDSET, Category.LIST, Category.DANGEROUS)
                .key(KeyUse.READS)
                .keys(new KeySpec.ByPattern(KeyUse.READS))
                .keys(new KeySpec.Unreported(
                        new KeySpec.AfterOption("store", 2, Map.of("limit", 2, "by", 1, "get", 1), KeyUse.OVERWRITES)))
                .runs(in -> sort(in, true)));
        table.add(define(
                        CommandGroup.GENERIC,
                        "sort_ro",
                        -2,
                        "7.0.0",
                        "Returns the elements of a collection in sorted order.")
                .arguments("""
                        key [BY=by-pattern/pattern:pattern1] [LIMIT=limit(offset:integer count:integer)]
                        [GET=get-pattern/pattern:pattern1...!] [order(ASC|DESC)] [ALPHA=sorting:token]
                        """)
                .complexity("O(N+M*log(M))")
                .flags(READONLY)
                .categories(Category.SET, Category.SORTEDSET, Category.LIST, Category.DANGEROUS)
                .key(KeyUse.READS)
                .keys(new KeySpec.ByPattern(KeyUse.READS))
                .runs(in -> sort(in, false)));
    }

    private static void sort(Invocation in, boolean mayStore) {
        SortOptions options = SortOptions.parse(in, mayStore);
        CollectionValue value = value(in);
        List<byte[]> elements = value == null ? List.of() : chosen(in, options, value);
        if (options.targetAt() == 0) {
            int mark = in.reply().length();
            int[] count = {0};
            forEachOutput(in, options, elements, shown -> {
                count[0]++;
                in.reply().bulkOrNil(shown);
            });
            in.reply().insertArrayHeader(mark, count[0]);
        } else {
            store(in, options, elements);
        }
    }

    private static @Nullable CollectionValue value(Invocation in) {
        StoredKey key = in.lookupRead(1);
        if (key == null) {
            return null;
        }
        return switch (key.encoding().type()) {
            case "list" -> in.list(key);
            case "set" -> in.set(key);
            default -> in.sortedSet(key);
        };
    }

    /// The result elements, sorted and restricted by LIMIT.
    private static List<byte[]> chosen(Invocation in, SortOptions options, CollectionValue value) {
        long size = value.size();
        long from = Math.min(options.from(), size);
        long end = options.end(size);
        if (!options.keepsOrder()) {
            return sorted(in, options, value, options.isAlphabetic(), options.weight())
                    .subList((int) from, (int) end);
        }
        return switch (value) {
            case ListValue list -> inOrder(in, list, options.descends(), from, end);
            case SortedSetValue set -> inOrder(in, set, options.descends(), from, end);
            // A BY pattern without `*` means "do not sort". But a Redis set's order differs between nodes. With STORE
            // or in a script, replicas must get the same result, so the set is sorted anyway.
            default ->
                (options.targetAt() == 0 && !in.isFromScript()
                                ? all(in, value).unsorted()
                                : sorted(in, options, value, true, null))
                        .subList((int) from, (int) end);
        };
    }

    private static List<byte[]> inOrder(Invocation in, ListValue list, boolean descends, long from, long end) {
        SortElements elements = new SortElements(in, end - from);
        long size = list.size();
        list.forEach(descends ? size - end : from, descends ? size - from : end, (_, element) -> {
            elements.add(element);
            return true;
        });
        return descends ? elements.unsorted().reversed() : elements.unsorted();
    }

    private static List<byte[]> inOrder(Invocation in, SortedSetValue set, boolean descends, long from, long end) {
        SortElements elements = new SortElements(in, end - from);
        if (descends) {
            set.forEachBackwards(set.size() - from, set.size() - end, (member, _) -> elements.add(member));
        } else {
            set.forEach(from, end, (member, _) -> elements.add(member));
        }
        return elements.unsorted();
    }

    private static SortElements all(Invocation in, CollectionValue value) {
        SortElements elements = new SortElements(in, value.size());
        ElementIterator iterator = value.elements();
        while (iterator.next()) {
            elements.add(iterator.element());
        }
        return elements;
    }

    private static List<byte[]> sorted(
            Invocation in,
            SortOptions options,
            CollectionValue value,
            boolean isAlphabetic,
            @Nullable SortPattern weight) {
        SortElements elements = all(in, value);
        SortElements.Order order = new SortElements.Order(options.descends(), options.end(value.size()));
        if (!isAlphabetic) {
            return elements.byScore(element -> score(weight == null ? element : weight.lookUp(in, element)), order);
        }
        if (weight == null) {
            return elements.byElement(order);
        }
        // A set's iteration order differs between replicas.
        boolean breaksTies = value instanceof SetValue && options.targetAt() != 0;
        return elements.byText(element -> weight.lookUp(in, element), breaksTies, order);
    }

    /// Parses a number like C's `strtod`: skips leading whitespace, stops at a NUL, and treats empty text as 0.
    /// A missing weight counts as 0 too.
    private static double score(byte @Nullable [] text) {
        if (text == null) {
            return 0;
        }
        int end = 0;
        while (end < text.length && text[end] != 0) {
            end++;
        }
        int from = 0;
        while (from < end && (text[from] == ' ' || (text[from] >= '\t' && text[from] <= '\r'))) {
            from++;
        }
        if (end == 0) {
            return 0;
        }
        double score = FloatText.parse(text, from, end - from) + 0.0;
        return score != 0 && Math.abs(score) < Double.MIN_NORMAL ? Double.NaN : score; // strtod rejects subnormals
    }

    private static void forEachOutput(
            Invocation in, SortOptions options, List<byte[]> elements, Consumer<byte @Nullable []> visitor) {
        for (byte[] element : elements) {
            if (options.getPatterns().isEmpty()) {
                visitor.accept(element);
            }
            for (SortPattern pattern : options.getPatterns()) {
                visitor.accept(pattern.lookUp(in, element));
            }
        }
    }

    private static void store(Invocation in, SortOptions options, List<byte[]> elements) {
        ListValue result = ListValue.create(in.node().keyspace().values());
        try {
            byte[] nothing = {};
            forEachOutput(in, options, elements, shown -> {
                byte[] element = Objects.requireNonNullElse(shown, nothing);
                result.reserveElementBytes(element.length);
                result.addLast(element);
            });
        } catch (MemoryRefusedException | ErrorReply refused) {
            result.discard();
            throw refused;
        }
        long size = result.size();
        in.store(options.targetAt(), result, KeyspaceEvents.LIST, "sortstore");
        in.changed(Math.max(0, size - 1)); // each stored element counts as a change; store() already counted one
        in.reply().integer(size);
    }
}
