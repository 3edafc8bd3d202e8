package io.redisreplicaset.datanode.engine;

/// How far the snapshot is that is being loaded, in the place of the data or beside it: for whoever waits for it.
public final class LoadProgress {
    private static final int ALL = 100;

    /// What is told in words goes into the set's resource, which is written at each change.
    private static final int STEP = 10;

    private int percent = ALL;
    private String obstacle = "";
    private boolean isBrief;

    /// So much is there; 100 where nothing is being loaded.
    public int percent() {
        return percent;
    }

    public boolean isUnderWay() {
        return percent != ALL;
    }

    public void reached(int percentLoaded) {
        percent = percentLoaded;
        obstacle = "";
    }

    public void over() {
        reached(ALL);
    }

    /// The data can't be loaded as things are; it is tried again.
    public void waits(String why) {
        percent = 0;
        obstacle = why;
    }

    /// Whether the load will be over in a moment: clients wait for its end, and do not hear LOADING.
    public boolean isBrief() {
        return isBrief;
    }

    public void brief(boolean value) {
        isBrief = value;
    }

    /// In a sentence.
    public String text() {
        if (!obstacle.isEmpty()) {
            return obstacle;
        }
        return percent == ALL ? "a copy of the data is awaited" : percent / STEP * STEP + " % of the data is loaded";
    }
}
