package io.redisreplicaset.operator.sim.slots;

import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.SlotMessage;
import java.util.List;

/// Something in flight to a shard's master.
sealed interface Packet {
    int recipient();

    /// The subcommand or message kind.
    String kind();

    /// A command from the operator. The UID stands for the set ID.
    record Command(int recipient, String uid, List<String> words) implements Packet {
        @Override
        public String kind() {
            return words.getFirst();
        }
    }

    record Message(SlotMessage message) implements Packet {
        @Override
        public int recipient() {
            return message.recipient();
        }

        @Override
        public String kind() {
            return message.kind().name();
        }
    }

    /// All keys that a migration's connection has carried so far, since TCP keeps their order.
    record Copy(Migration migration, List<String> values, boolean hasEnd) implements Packet {
        @Override
        public int recipient() {
            return migration.target();
        }

        @Override
        public String kind() {
            return "COPY";
        }
    }
}
