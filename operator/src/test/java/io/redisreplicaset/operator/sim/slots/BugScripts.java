package io.redisreplicaset.operator.sim.slots;

import static io.redisreplicaset.operator.sim.slots.Script.SOURCE;
import static io.redisreplicaset.operator.sim.slots.Script.TARGET;

import io.redisreplicaset.datanode.slots.SlotMaster;

/// For each [SlotBug], a sequence of events in which the protocol needs the rule that the bug removes.
final class BugScripts {
    private BugScripts() {}

    static Script play(SlotBug bug, Script script) {
        return switch (bug) {
            case WRITES_ARE_NOT_HELD -> script.ready().write(SOURCE);
            case READY_COUNTS_AFTER_THE_HOLD ->
                script.ready()
                        .advance(SlotMaster.MAX_HOLD_NANOS)
                        .tick(SOURCE)
                        .lose("ABORT")
                        .write(SOURCE);
            case A_NEW_MASTER_FINISHES_THE_MIGRATION ->
                script.ready().failOver(SOURCE).write(SOURCE);
            case THE_SOURCE_TAKES_THE_SLOTS_BACK ->
                script.give().deliver("GIVEN").breakLink(SOURCE);
            case READY_IS_SENT_BEFORE_ITS_COMMIT ->
                script.copy().tick(TARGET).deliver("READY").failOver(TARGET);
            case GIVEN_IS_SENT_BEFORE_ITS_COMMIT ->
                script.decide().tick(SOURCE).deliver("GIVEN").failOver(SOURCE);
            case OWNED_IS_SENT_BEFORE_ITS_COMMIT ->
                script.give().deliver("GIVEN").deliver("OWNED").rollBack(TARGET);
            case THE_TARGET_DROPS_A_COMPLETE_COPY -> script.decide().breakLink(TARGET);
            case ABORT_IS_SENT_BEFORE_THE_MARKERS_COMMIT ->
                script.decide().failOver(SOURCE).replay(SOURCE, "READY").failOverToFirstStream(SOURCE);
            case ABORT_IS_SENT_FOR_A_LATER_EPOCH ->
                script.failOver(SOURCE).expireLeases().decide().replayToFirstMaster(SOURCE, "READY");
            case THE_TARGET_ACCEPTS_AN_OLD_VERSION ->
                script.give().runMasters().order(TARGET, SOURCE).runMasters().replay(TARGET, "BEGIN", "COPY", "GIVEN");
            case THE_TARGET_IMPORTS_OVER_OLD_KEYS ->
                script.copy().breakLink(SOURCE).deliver("ABORT").give();
            case A_NEW_MASTER_IGNORES_OLD_LEASES ->
                script.failOver(SOURCE).give().deliver("GIVEN");
            case AN_INHERITED_GIVEN_IGNORES_OLD_LEASES ->
                script.decide().failOver(SOURCE).failOverToFirstStream(SOURCE).runMasters();
            case THE_SOURCE_CLEANS_UP_BEFORE_OWNED -> script.give().tick(SOURCE).rollBack(TARGET);
            case AN_UNPROVEN_RECORD_IS_TRUSTED -> script.give().runMasters().rollBack(SOURCE);
            case A_FROZEN_TARGET_ACTS_ON_GIVEN ->
                script.give().rollBack(SOURCE).decideRound().deliver("GIVEN").runOperator();
            case A_ROUND_NAMES_NO_EPOCHS ->
                script.give().runMasters().wipe(SOURCE).replay(SOURCE, "FREEZE", "ASSIGN");
            case A_SHARD_THAT_LOOKS_EMPTY_IS_DELETED ->
                script.give().scaleIn().runOperator().rollBack(TARGET);
            case NOTHING_WAITS_FOR_A_SAVE ->
                script.give().runMasters().save(SOURCE).rollBack(TARGET);
            case THE_OPERATOR_WAITS_FOR_NO_SAVE ->
                script.give()
                        .runMasters()
                        .restart(SOURCE)
                        .scaleIn()
                        .runOperator()
                        .rollBack(TARGET);
            case READY_IS_SENT_ONLY_ONCE -> script.ready().lose("READY").failOver(SOURCE);
        };
    }
}
