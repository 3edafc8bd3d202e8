"""Calls the function that the host booted the guest for, stores its result, and asks for the power cut."""

import pickle
import random
import threading
import traceback

from guest.protocol import CALL_FILE, CUT_POWER, OUTPUT, RESULT_FILE, Failure

from .system import BUSYBOX, command


def main() -> None:
    try:
        seed, function = pickle.loads((OUTPUT / CALL_FILE).read_bytes())
        random.seed(seed)
        result = function()
    except (Exception, SystemExit) as error:
        traceback.print_exc()
        kernel_log = command(BUSYBOX, "dmesg")
        (OUTPUT / "kernel.log").write_text(kernel_log)
        cause = " (after an OOM kill)" if "invoked oom-killer" in kernel_log else ""
        result = Failure(f"{type(error).__name__}: {error}{cause}")
    (OUTPUT / RESULT_FILE).write_bytes(pickle.dumps(result))
    print(CUT_POWER)
    threading.Event().wait()  # the function's threads and processes keep running until the cut


if __name__ == "__main__":
    main()
