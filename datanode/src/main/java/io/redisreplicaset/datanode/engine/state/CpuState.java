package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.cpu.CpuReport;

/// The CPU limit and the JIT warm-up, as the process last reported them. Main thread only.
public final class CpuState {
    /// What is left of the JIT warm-up, for an operator that can afford to wait for it.
    public enum WarmUp {
        /// The code that every request runs is not compiled yet.
        PRIMING,
        /// Scripts and the commands' own code are not compiled yet.
        OPTIMIZING,
        /// The warm-up has ended, or is not going to run.
        NONE
    }

    private CpuReport report = CpuReport.NONE;
    private WarmUp warmUp = WarmUp.NONE;

    public CpuReport report() {
        return report;
    }

    public void report(CpuReport latest) {
        report = latest;
    }

    public WarmUp warmUp() {
        return warmUp;
    }

    public void warmUp(WarmUp stage) {
        warmUp = stage;
    }
}
