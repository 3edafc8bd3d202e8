package io.redisreplicaset.operator.page;

import java.util.List;

/// The buttons of a runtime that has some. Any thread may call.
public interface Controls {
    /// What was done to a node, and what can be done next.
    ///
    /// @param fault `frozen`, `cut off`, or empty
    /// @param sentence what that means for the node at this moment
    record Panel(String fault, String sentence, List<Button> buttons) {
        public static final Panel NONE = new Panel("", "", List.of());

        public Panel {
            buttons = List.copyOf(buttons);
        }
    }

    /// A button could not do what it says; the message is for the visitor.
    final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        public Refused(String why) {
            super(why);
        }

        public Refused(String why, Throwable cause) {
            super(why, cause);
        }
    }

    /// Never blocks.
    Panel panel(String node);

    /// Returns when it has happened.
    void press(String node, Button button) throws Refused;
}
