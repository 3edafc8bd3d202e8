"""Tests the failure paths of config/lib, which a passing benchmark never takes."""

import socket
import subprocess
import sys
import unittest
from pathlib import Path
from unittest.mock import Mock

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))

from lib.paths import PROJECT
from lib.ports import HOST
from lib.resp import Connection, Refused
from lib.waiting import Timeout, retry_until, wait_for


class RespTest(unittest.TestCase):
    def receiving(self, replies: bytes) -> Connection:
        with socket.create_server((HOST, 0)) as listener:
            link = Connection(listener.getsockname()[1])
            server, _ = listener.accept()
        self.addCleanup(server.close)
        self.addCleanup(link.close)
        server.sendall(replies)
        server.shutdown(socket.SHUT_WR)
        return link

    def test_nulls_differ_from_minus_one_and_from_empty_values(self) -> None:
        link = self.receiving(b"*5\r\n$-1\r\n*-1\r\n:-1\r\n$0\r\n\r\n*0\r\n")
        self.assertEqual(link.read(), [None, None, -1, b"", []])

    def test_ask_returns_an_error_reply_and_call_raises_it(self) -> None:
        link = self.receiving(b"-LOADING\r\n-BUSY\r\n")
        self.assertIsInstance(link.ask("PING"), Refused)
        self.assertRaisesRegex(Refused, "BUSY", link.call, "PING")

    def test_a_truncated_reply_is_a_connection_error(self) -> None:
        reply = b"*2\r\n+OK\r\n$2\r\n\r\n\r\n"
        for length in range(len(reply)):
            self.assertRaises(ConnectionResetError, self.receiving(reply[:length]).read)


class WaitingTest(unittest.TestCase):
    def test_only_retry_until_outlasts_an_unavailable_server(self) -> None:
        condition = Mock(side_effect=[OSError(), OSError(), Refused(), False, True])
        self.assertRaises(OSError, wait_for, "a reply", condition)
        retry_until("a reply", condition, interval=0)
        self.assertEqual(condition.call_count, 5)

    def test_a_timeout_names_the_goal_and_the_last_error(self) -> None:
        with self.assertRaisesRegex(Timeout, "a reply.*LOADING"):
            retry_until("a reply", Mock(side_effect=Refused("LOADING")), seconds=0)


class ScriptTest(unittest.TestCase):
    def test_sigterm_runs_the_cleanup(self) -> None:
        program = """
import signal
from lib.script import run_main
try:
    run_main(lambda: signal.raise_signal(signal.SIGTERM))
finally:
    print("stopped")"""
        done = subprocess.run([sys.executable, "-Bc", program], cwd=PROJECT / "config", capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stdout), (143, "stopped\n"))
