package io.redisreplicaset.datanode.acl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class AclLogTest {
    private final AclLog log = new AclLog();

    private void add(String command, long nowMillis) {
        log.add(new AclLog.Event("command", AclLog.Context.TOPLEVEL, command, "ann"), nowMillis, "client", 3);
    }

    @Test
    void identical_denials_within_a_minute_share_one_entry() {
        add("get", 0);
        add("set", 1);
        add("get", 60_000);
        add("set", 60_002);

        assertThat(log.newest(9)).extracting(entry -> entry.event().object()).containsExactly("set", "get", "set");
        assertThat(log.newest(9)).extracting(AclLog.Entry::count).containsExactly(1L, 2L, 1L);
    }

    @Test
    void a_full_log_drops_its_oldest_entries() {
        for (int i = 0; i < 5; i++) {
            add("get" + i, i);
        }

        assertThat(log.newest(9)).extracting(entry -> entry.event().object()).containsExactly("get4", "get3", "get2");
        assertThat(log.newest(1)).hasSize(1);
    }
}
