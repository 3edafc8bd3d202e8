package io.redisreplicaset.operator.clusterimport;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// What the operator has done for the present value of `replace-data`. It is not stored.
///
/// @param sent the data name in each shard's REPLACE, by index
/// @param since when the last order was due; before the first, when the value appeared
public record ApprovalProgress(Map<Integer, String> sent, Instant since) {
    public static ApprovalProgress begin(Instant now) {
        return new ApprovalProgress(Map.of(), now);
    }

    public ApprovalProgress after(ImportPlan plan, Instant now) {
        if (plan.approvals().isEmpty()) {
            return this;
        }
        Map<Integer, String> all = new HashMap<>(sent);
        all.putAll(plan.approvals());
        return new ApprovalProgress(Map.copyOf(all), now);
    }
}
