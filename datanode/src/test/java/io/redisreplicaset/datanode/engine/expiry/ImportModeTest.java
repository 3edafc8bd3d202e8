package io.redisreplicaset.datanode.engine.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.text.Ascii;
import org.junit.jupiter.api.Test;

/// Tests `import-mode` and CLIENT IMPORT-SOURCE, which come from Valkey.
final class ImportModeTest {

    private final EngineUnderTest node = new EngineUnderTest("import-mode yes");
    private final ClientUnderTest importer = node.client();
    private final ClientUnderTest other = node.client();

    @Test
    void expired_keys_are_kept_and_visible_only_to_the_import_source_client() {
        importer.sendPipeline("CLIENT IMPORT-SOURCE ON", "MSET a 1 b 1", "PEXPIREAT a 1", "PEXPIRE b 1");
        node.advanceTime(1000);

        assertThat(other.sendPipeline("GET a", "DBSIZE", "INCR b")).isEqualTo("nil\n:2\n:1");
        assertThat(importer.send("INCR a")).isEqualTo(":2");
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void keys_expire_again_once_import_mode_is_turned_off() {
        importer.sendPipeline("CLIENT IMPORT-SOURCE ON", "SET a 1 PXAT 1", "CONFIG SET import-mode no");

        assertThat(importer.sendPipeline("GET a", "DBSIZE")).isEqualTo("nil\n:0");
        assertThat(other.send("CLIENT IMPORT-SOURCE ON")).isEqualTo("-ERR Server is not in import mode");
    }

    @Test
    void a_script_run_by_the_import_source_client_sees_expired_keys() {
        importer.sendPipeline("CLIENT IMPORT-SOURCE ON", "SET a 1 PXAT 1");

        importer.send("EVAL", "return redis.call('INCR', 'a')", "0");
        node.runIteration();

        assertThat(importer.received()).isEqualTo(":2");
    }

    @Test
    void in_import_mode_writes_above_maxmemory_get_oom_and_no_key_is_evicted() {
        importer.sendPipeline("SET a 1", "CONFIG SET maxmemory-policy allkeys-lru maxmemory 1");

        assertThat(importer.send("SET b 1")).startsWith("-OOM");
        assertThat(importer.send("DBSIZE")).isEqualTo(":1");
    }

    @Test
    void a_switchover_closes_an_import_source_client_unless_the_new_master_is_in_import_mode() {
        byte[] state = Ascii.bytes("*2\r\n$13\r\nimport-source\r\n$1\r\n1\r\n");

        node.sessions.receive(importer.client(), state);
        assertThat(importer.sendPipeline("SET a 1 PXAT 1", "INCR a")).isEqualTo("+OK\n:2");

        importer.send("CONFIG SET import-mode no");
        node.sessions.receive(other.client(), state);
        assertThat(other.received()).startsWith("-READONLY").contains("import-mode is off");
        assertThat(other.isDisconnected()).isTrue();
    }
}
