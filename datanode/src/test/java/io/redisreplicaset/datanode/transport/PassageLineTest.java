package io.redisreplicaset.datanode.transport;

import static io.redisreplicaset.datanode.transport.PassageLine.LONGEST_NANOS;
import static io.redisreplicaset.datanode.transport.PassageLine.PATIENCE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PassageLineTest {
    private final PassageLine line = new PassageLine(0);

    @Test
    void few_ask_at_once_where_that_takes_a_handshake() {
        line.asking(8);

        assertThat(line.mayAsk(true)).isFalse();
        assertThat(line.mayAsk(false)).isTrue();
        line.asking(-1);
        assertThat(line.mayAsk(true)).isTrue();
    }

    @Test
    void patience_lasts_while_the_master_takes_others_but_not_for_ever() {
        assertThat(line.isPatienceOver(1, PATIENCE_NANOS)).isFalse();
        assertThat(line.isPatienceOver(0, PATIENCE_NANOS)).isTrue();

        line.moved(LONGEST_NANOS - 2);

        assertThat(line.isPatienceOver(0, LONGEST_NANOS - 1)).isFalse();
        assertThat(line.isPatienceOver(0, LONGEST_NANOS)).isTrue();
    }
}
