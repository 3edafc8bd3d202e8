package io.redisreplicaset.datanode.command.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.notify.BlockingKeys.DatabaseKey;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.resp.Request;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BlockingKeysTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final BlockingKeys waits = new BlockingKeys();
    private final Client first = node.client().client();
    private final Client second = node.client().client();

    private static KeyBytes key(String name) {
        return new KeyBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    private BlockReason.ForKeys wait(int database, String... names) {
        List<KeyBytes> keys = Arrays.stream(names).map(BlockingKeysTest::key).toList();
        QueryBufferBudget budget = node.core.clientState().clients().queryBufferBudget();
        return new BlockReason.ForKeys(Request.of("BLPOP"), budget, database, keys, Long.MAX_VALUE, false);
    }

    private void touch(int database, String name) {
        Database touched = node.core.dataset().keyspace().database(database);
        byte[] padded = ("<" + name + ">").getBytes(StandardCharsets.UTF_8);
        waits.touched(touched, padded, 1, padded.length - 2);
    }

    private List<Client> waitingFor(String name) {
        List<Client> served = new ArrayList<>();
        waits.serve(new DatabaseKey(0, key(name)), () -> true, served::add);
        return served;
    }

    private List<DatabaseKey> changed() {
        List<DatabaseKey> changed = new ArrayList<>();
        for (DatabaseKey place = waits.nextChanged(); place != null; place = waits.nextChanged()) {
            changed.add(place);
        }
        return changed;
    }

    @Test
    void reports_each_changed_key_once_and_in_order() {
        waits.add(first, wait(0, "a", "b", "c"));

        touch(0, "b");
        touch(0, "a");
        touch(0, "b");

        assertThat(changed()).containsExactly(new DatabaseKey(0, key("b")), new DatabaseKey(0, key("a")));
        assertThat(changed()).isEmpty();
    }

    @Test
    void ignores_keys_without_blocked_clients() {
        waits.add(first, wait(0, "a"));

        touch(0, "other");
        touch(1, "a");

        assertThat(changed()).isEmpty();
    }

    @Test
    void clients_blocked_on_a_key_are_listed_in_arrival_order_until_they_are_removed() {
        BlockReason.ForKeys secondWait = wait(0, "a", "b");
        waits.add(second, secondWait);
        waits.add(first, wait(0, "a"));
        assertThat(waitingFor("a")).containsExactly(second, first);

        waits.remove(second, secondWait);

        assertThat(waitingFor("a")).containsExactly(first);
        assertThat(waitingFor("b")).isEmpty();
    }

    @Test
    void replacing_a_database_marks_all_its_keys_with_blocked_clients_as_changed() {
        waits.add(first, wait(0, "a", "b"));
        waits.add(second, wait(1, "c"));

        waits.replaced(node.core.dataset().keyspace().database(0));

        assertThat(changed()).containsExactlyInAnyOrder(new DatabaseKey(0, key("a")), new DatabaseKey(0, key("b")));
    }

    @Test
    void serving_blocked_clients_stops_when_the_key_is_empty() {
        waits.add(first, wait(0, "a"));
        waits.add(second, wait(0, "a"));
        List<Client> served = new ArrayList<>();

        waits.serve(new DatabaseKey(0, key("a")), served::isEmpty, served::add);

        assertThat(served).containsExactly(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP", "WATCH"})
    void keys_and_channels_with_colliding_hash_codes_are_accepted(String command) {
        List<String> words = new ArrayList<>(List.of(command));
        for (int i = 1 << 10; i < 1 << 11; i++) {
            words.add(Integer.toBinaryString(i).replace("0", "Aa").replace("1", "BB"));
        }
        words.add("0");

        assertThat(node.client().send(words.toArray(String[]::new))).doesNotStartWith("-");
    }

    /// A HashMap finds a key among those with the same hash in logarithmic time only if the key is Comparable to
    /// itself. Otherwise one command with colliding names stalls the main thread for quadratic time.
    @ParameterizedTest
    @ValueSource(classes = {BlockingKeys.class, WatchTable.class})
    void client_supplied_map_keys_are_comparable_to_resist_hash_flooding(Class<?> table) {
        List<Type> keyTypes = Arrays.stream(table.getDeclaredFields())
                .filter(field -> field.getType() == Map.class || field.getType() == Set.class)
                .map(field -> ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0])
                .filter(type -> !type.equals(Client.class))
                .toList();

        assertThat(keyTypes).containsOnly(DatabaseKey.class);
        assertThat(new DatabaseKey(0, key("Aa"))).hasSameHashCodeAs(new DatabaseKey(0, key("BB")));
        assertThat(new DatabaseKey(0, key("Aa"))).isLessThan(new DatabaseKey(0, key("BB")));
    }
}
