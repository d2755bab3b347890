"""Runs a command, and interrupts it as Ctrl-C does when standard input ends: also if who started it was killed. What does not end then is killed."""

import contextlib
import os
import signal
import subprocess
import sys
import threading
import time

# How long the command may take to end after the interrupt, in seconds.
TIMEOUT = 8

# Ctrl-C in the terminal is not for the command: who started it decides.
os.setsid()
# A program that was started in the background of a script ignores interrupts, and so would the command.
signal.signal(signal.SIGINT, signal.SIG_DFL)
# The callback plugin waits on this pipe when a playbook pauses. Each line of standard input lets it continue once.
answers, confirmations = os.pipe()
process = subprocess.Popen(sys.argv[1:], stdin=subprocess.DEVNULL, pass_fds=[answers], env={**os.environ, "JANGADA_ANSWERS": str(answers)})


def interrupt() -> None:
    for _ in sys.stdin.buffer:
        os.write(confirmations, b"y")
    # Typed passwords are in files beside this one until Ansible has read them, and who wrote them may be gone.
    for name in ("vault-password-file", "become-password-file"):
        with contextlib.suppress(OSError):
            os.unlink(os.path.join(sys.path[0], name))
    process.send_signal(signal.SIGINT)
    time.sleep(TIMEOUT)
    os.killpg(0, signal.SIGKILL)


threading.Thread(target=interrupt, daemon=True).start()
code = process.wait()
os._exit(code if code >= 0 else 128 - code)
