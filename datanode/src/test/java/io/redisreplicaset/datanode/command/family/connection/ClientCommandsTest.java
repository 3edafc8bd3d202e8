package io.redisreplicaset.datanode.command.family.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests CLIENT beyond what the recorded Redis transcripts cover.
final class ClientCommandsTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest other = node.client();

    private String line(ClientUnderTest of) {
        return client.send("CLIENT LIST ID " + of.client().id());
    }

    @Test
    void client_list_shows_all_fields_of_a_client_on_one_line() {
        node.clock.advanceMillis(5_000);
        other.send("CLIENT SETNAME me");
        node.clock.advanceMillis(2_000);

        assertThat(line(other))
                .isEqualTo(
                        "\"id=2 addr=10.0.0.1:40002 laddr=10.0.0.9:6379 fd=8 name=me age=7 idle=2 flags=N db=0 sub=0 psub=0"
                                + " ssub=0 multi=-1 watch=0 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=0 rbp=0 obl=0 oll=0 omem=0 tot-mem=0"
                                + " events=r cmd=client|setname user=default redir=-1 resp=2 lib-name= lib-ver=\\n\"");
    }

    @Test
    void client_info_describes_the_calling_client() {
        client.send("HELLO 3");

        assertThat(client.send("CLIENT INFO")).startsWith("=\"txt:id=1 ").contains(" resp=3 ", " cmd=client|info ");
    }

    @Test
    void client_list_flags_reflect_the_client_state() {
        other.send("SELECT 3");
        other.send("MULTI");
        other.send("PING");
        assertThat(line(other)).contains(" flags=x ", " db=3 ", " multi=1 ", " cmd=ping ");

        other.send("DISCARD");
        other.send("SUBSCRIBE a b");
        other.send("PSUBSCRIBE c*");
        assertThat(line(other)).contains(" flags=P ", " sub=2 ", " psub=1 ");

        ClientUnderTest third = node.client();
        third.send("SET a 1");
        third.send("WAIT 1 0");
        assertThat(line(third)).contains(" flags=b ");

        ClientUnderTest fourth = node.client();
        fourth.send("WATCH a");
        client.send("SET a 2");
        assertThat(line(fourth)).contains(" flags=d ");
        fourth.send("MONITOR");
        assertThat(line(fourth)).contains(" flags=Od ");
        fourth.client().kind(Client.Kind.REPLICA);
        assertThat(line(fourth)).contains(" flags=Od ");

        other.client().kind(Client.Kind.UPSTREAM);
        assertThat(line(other)).contains(" flags=MP ");
    }

    @Test
    void client_list_shows_an_unauthenticated_client_as_the_default_user() {
        client.send("CONFIG SET requirepass secret");
        ClientUnderTest stranger = node.client();

        assertThat(line(stranger)).contains(" cmd=NULL user=default ");
    }

    @Test
    void client_list_orders_by_id_and_filters_by_type_or_id() {
        node.client().client().kind(Client.Kind.REPLICA);
        other.send("SUBSCRIBE c");

        assertThat(client.send("CLIENT LIST")).matches("\"id=1 .*\\\\nid=2 .*\\\\nid=3 .*\\\\n\"");
        assertThat(client.send("CLIENT LIST TYPE normal")).matches("\"id=1 [^\\\\]*\\\\n\"");
        assertThat(client.send("CLIENT LIST TYPE PUBSUB")).matches("\"id=2 [^\\\\]*\\\\n\"");
        assertThat(client.send("CLIENT LIST TYPE slave")).matches("\"id=3 [^\\\\]*\\\\n\"");
        assertThat(client.send("CLIENT LIST ID 3 1 77")).matches("\"id=1 .*\\\\nid=3 .*\\\\n\"");
    }

    @Test
    void client_setinfo_validates_and_stores_the_library_name_and_version() {
        assertThat(other.send("CLIENT SETINFO LIB-NAME jedis")).isEqualTo("+OK");
        assertThat(other.send("CLIENT SETINFO lib-ver 8.0.2")).isEqualTo("+OK");
        assertThat(line(other)).contains(" lib-name=jedis lib-ver=8.0.2");

        assertThat(other.send("CLIENT SETINFO colour red")).isEqualTo("-ERR Unrecognized option 'colour'");
        assertThat(other.send("CLIENT", "SETINFO", "lib-name", "a b"))
                .isEqualTo("-ERR lib-name cannot contain spaces, newlines or special characters.");
    }

    @Test
    void client_kill_selects_clients_by_id_address_or_user() {
        assertThat(client.send("CLIENT KILL ID 2")).isEqualTo(":1");
        assertThat(other.connection.isClosed).isTrue();

        ClientUnderTest third = node.client();
        assertThat(client.send("CLIENT KILL 10.0.0.1:40003")).isEqualTo("+OK");
        assertThat(third.connection.isClosed).isTrue();

        ClientUnderTest fourth = node.client();
        assertThat(client.send("CLIENT KILL ADDR 10.0.0.1:40004 LADDR 10.0.0.9:6379 USER default"))
                .isEqualTo(":1");
        assertThat(fourth.connection.isClosed).isTrue();
        assertThat(client.send("CLIENT KILL ADDR 10.0.0.1:40001 LADDR 10.0.0.9:1"))
                .isEqualTo(":0");
    }

    @Test
    void kill_skips_the_caller_unless_skipme_is_no() {
        assertThat(client.send("CLIENT KILL TYPE normal")).isEqualTo(":1");
        assertThat(client.connection.closesAfterFlush).isFalse();

        assertThat(client.send("CLIENT KILL TYPE normal SKIPME no")).isEqualTo(":1");
        assertThat(client.connection.closesAfterFlush).isTrue();
    }

    @Test
    void a_client_that_kills_its_own_address_gets_the_reply_before_it_is_closed() {
        assertThat(client.sendPipeline("CLIENT KILL 10.0.0.1:40001", "PING")).isEqualTo("+OK");

        assertThat(client.connection.closesAfterFlush).isTrue();
        assertThat(client.connection.isClosed).isFalse();
    }

    @Test
    void client_kill_type_selects_the_master_or_replicas() {
        ClientUnderTest replica = node.client();
        replica.client().kind(Client.Kind.REPLICA);
        other.client().kind(Client.Kind.UPSTREAM);

        assertThat(client.send("CLIENT KILL TYPE master")).isEqualTo(":1");
        assertThat(other.connection.isClosed).isTrue();
        assertThat(client.send("CLIENT KILL TYPE replica")).isEqualTo(":1");
        assertThat(replica.connection.isClosed).isTrue();
    }

    @Test
    void client_id_returns_a_distinct_id_per_client() {
        assertThat(client.send("CLIENT ID")).isEqualTo(":1");
        assertThat(other.send("CLIENT ID")).isEqualTo(":2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ID 2 77 TYPE normal",
                "NOT-ID 1 3",
                "NAME me IP 10.0.0.1",
                "LIB-NAME x",
                "NOT-DB 0",
                "FLAGS Te",
                "IDLE 5",
                "MAXAGE 5 SKIPME yes USER default"
            })
    void client_list_and_client_kill_accept_the_same_filters(String filters) {
        other.sendPipeline(
                "CLIENT SETNAME me",
                "CLIENT SETINFO lib-name x",
                "SELECT 3",
                "CLIENT NO-TOUCH on",
                "CLIENT NO-EVICT on");
        node.clock.advanceMillis(5_000);
        node.client();

        assertThat(client.send("CLIENT LIST " + filters)).isEqualTo(line(other));
        assertThat(client.send("CLIENT KILL " + filters)).isEqualTo(":1");
        assertThat(other.isDisconnected()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"NAME ", "FLAGS ", "FLAGS z", "DB 16", "IDLE 0", "NOT-IDLE 5", "NOT-ID x", "ID 2 x"})
    void an_empty_or_invalid_filter_kills_no_client(String filters) {
        assertThat(client.send("CLIENT KILL " + filters)).matches(":0|-ERR .*");
        assertThat(other.isDisconnected()).isFalse();
    }

    @Test
    void too_many_client_filters_are_rejected() {
        assertThat(client.send("CLIENT LIST" + " DB 0".repeat(1025))).startsWith("-ERR at most 1024 filters");
    }

    @Test
    void a_second_client_pause_command_waits_until_client_pause_all_has_expired() {
        client.send("CLIENT PAUSE 200 ALL");

        assertThat(client.send("CLIENT PAUSE 20 WRITE")).isEmpty();
        node.advanceTime(200);
        assertThat(client.received()).isEqualTo("+OK");
    }

    @Test
    void hello_and_info_show_the_availability_zone() {
        client.send("CONFIG SET availability-zone west");

        assertThat(client.send("HELLO 3")).endsWith("\"availability_zone\": \"west\"}");
        assertThat(client.send("INFO server")).contains("availability_zone:west");
    }
}
