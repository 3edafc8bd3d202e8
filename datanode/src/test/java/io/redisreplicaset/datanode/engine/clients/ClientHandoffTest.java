package io.redisreplicaset.datanode.engine.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientHandoffTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_switchover_moves_an_overtaken_write_only_if_its_client_cannot_have_closed(
            boolean mayHideClose, @TempDir Path directory) {
        WiredNode master = WiredNode.member(directory, "cache-0");
        master.promote(1);
        ClientUnderTest client = master.client();
        client.connection.asksForMaster = true;
        master.engine.sessions.clients().beginsToWait(client.client());
        ClientUnderTest other = master.client();
        other.send("SET page new");
        master.runUntilIdle();
        assertThat(other.received()).isEqualTo("+OK");
        client.connection.mayHideClose = mayHideClose;

        master.coordinatorCommand("PAUSE set-1 5000");
        client.send("SET page old");
        master.coordinatorCommand("FENCE set-1 2 me");

        assertThat(client.connection.carriedState.length == 0).isEqualTo(mayHideClose);
    }
}
