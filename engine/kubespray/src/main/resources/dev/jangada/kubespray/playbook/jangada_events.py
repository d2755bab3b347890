# Licensed under the Apache License, Version 2.0. See LICENSE of Jangada.
"""Prints what happens in a playbook, one JSON object on each line, behind the word in JANGADA_EVENTS.

Only the fields named here leave Ansible: results of tasks can hold keys and tokens. What Ansible prints itself is filtered here too, because
only Ansible knows the encrypted variables.
"""

import json
import os
import re
import sys
import time
from typing import Any, ClassVar

from ansible.errors import AnsibleError
from ansible.executor.task_result import TaskResult
from ansible.parsing.yaml.objects import AnsibleVaultEncryptedUnicode
from ansible.plugins.callback import CallbackBase
from ansible.release import __version__
from ansible.vars.plugins import get_vars_from_inventory_sources

DOCUMENTATION = """
name: jangada_events
type: notification
short_description: Prints the progress of a playbook for Jangada
description: Prints plays, tasks, results of hosts without their content, and retries.
"""

# Jangada masks the output of a failed command once more, and shows only its last lines.
MAX_OUTPUT = 100_000
HIDDEN = "********"
# SecretMask.java has the same names.
NAME = re.compile(r"(?i)pass|secret|token|credential|private|certificate_key|_key$|_pw$")
SHORTEST = 4
SHORTEST_NUMBER = 6


class Filter:
    """A stream without the secrets of variables."""

    # Those of all streams.
    secrets: ClassVar[set[str]] = set()

    def __init__(self, stream: Any) -> None:
        self.stream = stream

    def learn(self, name: Any, value: Any) -> None:
        if type(value) is int and len(str(value)) >= SHORTEST_NUMBER:
            value = str(value)
        if isinstance(value, dict):
            for key, item in value.items():
                self.learn(name if NAME.search(str(name)) else key, item)
        elif isinstance(value, (list, tuple)):
            for item in value:
                self.learn(name, item)
        elif isinstance(value, AnsibleVaultEncryptedUnicode) or isinstance(value, str) and NAME.search(str(name)):
            try:
                secret = str(value)
            except AnsibleError:
                # Without its password nothing can print it.
                return
            if len(secret) >= SHORTEST and "{{" not in secret and secret.lower() not in ("true", "false"):
                # Results are printed as JSON, and those of several lines also line by line.
                lines = (line.strip() for line in secret.splitlines())
                self.secrets.update((secret, json.dumps(secret)[1:-1], *(line for line in lines if len(line) >= SHORTEST)))

    def hide(self, text: str) -> str:
        for secret in sorted(self.secrets, key=len, reverse=True):
            text = text.replace(secret, HIDDEN)
        return text

    def write(self, text: str) -> Any:
        return self.stream.write(self.hide(text))

    def __getattr__(self, name: str) -> Any:
        return getattr(self.stream, name)


def is_action(task: Any, name: str) -> bool:
    return str(task.action).rpartition(".")[2] == name


def keep_download_errors() -> None:
    """Kubespray sets no_log on downloads because of proxy passwords in their environment. The error of get_url contains none."""
    clean_copy = TaskResult.clean_copy

    def with_error(result: Any) -> Any:
        copy = clean_copy(result)
        if is_action(result._task, "get_url"):
            copy.download_error = " ".join(str(result._result.get(field) or "") for field in ("msg", "response"))
        return copy

    TaskResult.clean_copy = with_error


def cause(result: Any) -> dict[str, Any]:
    """Why a task failed; of a loop, why its first failed item did. Empty for no_log, except for downloads."""
    task, content = result._task, result._result
    if is_action(task, "get_url") and not task.loop and "unreachable" not in content:
        return {"url": str(task.args.get("url", "")), "msg": getattr(result, "download_error", "")}
    failed = [item for item in content.get("results") or () if isinstance(item, dict) and item.get("failed")]
    content = failed[0] if failed else content
    if task.no_log is True or content.get("_ansible_no_log") or "censored" in content:
        return {}

    def text(*fields: str) -> str:
        # With a terminal, as for raw tasks, ssh prints the command's errors on stdout, and only this line on stderr.
        values = (re.sub(r"(?m)^(Shared c|C)onnection to \S+ closed\.\s*", "", str(content.get(field) or "")) for field in fields)
        return next((value for value in values if value.strip()), "")

    command = content.get("cmd") or ""
    # The message of assert is often the same for many conditions.
    condition = f" ({content['assertion']})" if isinstance(content.get("assertion"), str) else ""
    return {
        "msg": text("msg") + condition,
        "cmd": " ".join(map(str, command)) if isinstance(command, list) else str(command),
        "rc": content.get("rc"),
        "output": text("stderr", "module_stderr", "stdout", "module_stdout"),
    }


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "jangada_events"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.mark = os.environ.get("JANGADA_EVENTS", "")
        self.plays: list[str] = []
        self.learned: set[Any] = set()
        keep_download_errors()
        self.filter = Filter(sys.stdout)
        sys.stdout = self.filter
        sys.stderr = Filter(sys.stderr)

    def emit(self, event: str, **fields: Any) -> None:
        if self.mark:
            line = json.dumps({"event": event, "time": round(time.time(), 3), **fields})
            sys.stdout.write(f"{self.mark}{line}\n")
            sys.stdout.flush()

    def v2_playbook_on_start(self, playbook: Any) -> None:
        name = os.path.basename(playbook._file_name)
        python = ".".join(map(str, sys.version_info[:3]))
        self.plays = [play._uuid for play in playbook.get_plays()]
        self.emit("playbook", name=name, plays=len(playbook.get_plays()), ansible=__version__, python=python)

    def v2_playbook_on_play_start(self, play: Any) -> None:
        variables = play.get_variable_manager()
        inventory = variables._inventory
        # Only the inventory has secrets by name: facts have keys such as systemd-ask-password-console.service. It is read before each play,
        # because Kubespray creates groups such as k8s_cluster itself.
        for entity in {*inventory.groups.values(), *inventory.hosts.values()} - self.learned:
            self.learned.add(entity)
            self.filter.learn("", entity.vars)
            self.filter.learn("", get_vars_from_inventory_sources(variables._loader, inventory._sources, [entity], "all"))
        self.emit("play", name=play.get_name(), number=self.plays.index(play._uuid) + 1 if play._uuid in self.plays else 0)

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        self.emit("task", name=task.get_name())

    def v2_playbook_on_handler_task_start(self, task: Any) -> None:
        self.emit("task", name=task.get_name())

    def result(self, result: Any, status: str) -> None:
        fields = {"host": result._host.get_name(), "status": status}
        if status in ("failed", "ignored", "unreachable"):
            fields["cause"] = {
                name: self.filter.hide(value)[-MAX_OUTPUT:] if isinstance(value, str) else value for name, value in cause(result).items()
            }
        self.emit("result", **fields)

    def pause(self, result: Any) -> None:
        """Without a terminal, Ansible does not wait at a prompt. Callbacks run in its main thread, so waiting here holds the play."""
        prompt = re.sub(r"\s*\(Press Enter.*\)", "", str(result._task.args.get("prompt") or result._task.get_name()))
        self.emit("result", host=result._host.get_name(), status="paused", cause={"msg": prompt})
        if not os.read(int(os.environ["JANGADA_ANSWERS"]), 1):
            raise KeyboardInterrupt

    def v2_runner_on_ok(self, result: Any) -> None:
        if is_action(result._task, "pause") and all(result._task.args.get(unit) is None for unit in ("seconds", "minutes")):
            self.pause(result)
        else:
            self.result(result, "changed" if result._result.get("changed") else "ok")

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        self.result(result, "ignored" if ignore_errors else "failed")

    def v2_runner_on_skipped(self, result: Any) -> None:
        self.result(result, "skipped")

    def v2_runner_on_unreachable(self, result: Any) -> None:
        self.result(result, "unreachable")

    def v2_runner_retry(self, result: Any) -> None:
        content = result._result
        self.emit("retry", host=result._host.get_name(), attempt=content.get("attempts", 0), attempts=content.get("retries", 0))

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self.emit("recap", hosts={host: stats.summarize(host) for host in sorted(stats.processed)})
