"""The clients of the bank. "transfer" runs until its first error; "check" prints the sum, and twice the number of transfers."""

import contextlib
import os
import random
import socket
import sqlite3
import sys
import time
from importlib import import_module
from pathlib import Path
from typing import Any

ACCOUNTS = 20000
HALF = ACCOUNTS // 2
NOTE = "n" * 384


class Sql:
    """What SQLite and MariaDB have in common."""

    connection: Any

    def run(self, statement: str) -> list[Any]:
        cursor = self.connection.cursor()
        cursor.execute(statement)
        return list(cursor.fetchall())

    def open(self) -> None:
        self.run("CREATE TABLE IF NOT EXISTS accounts (id int PRIMARY KEY, balance int, note text)")
        self.run("CREATE TABLE IF NOT EXISTS ledger (account int)")
        if not self.run("SELECT id FROM accounts LIMIT 1"):
            self.run("BEGIN")
            for first in range(0, ACCOUNTS, 1000):
                self.run("INSERT INTO accounts VALUES " + ",".join(f"({i}, 1000, '{NOTE}')" for i in range(first, first + 1000)))
            self.run("COMMIT")

    def transfer(self, one: int, other: int) -> None:
        self.run("BEGIN")
        self.run(f"UPDATE accounts SET balance = balance - 7 WHERE id = {one}")
        self.run(f"UPDATE accounts SET balance = balance + 7 WHERE id = {other}")
        self.run(f"INSERT INTO ledger VALUES ({one})")
        self.run("COMMIT")

    def totals(self) -> tuple[int, int, int]:
        self.run("BEGIN")
        return (
            int(self.run("SELECT sum(balance) FROM accounts")[0][0]),
            int(self.run(f"SELECT sum(1000 - balance) FROM accounts WHERE id < {HALF}")[0][0]) // 7,
            self.run("SELECT count(*) FROM ledger")[0][0],
        )


class Sqlite(Sql):
    """With a rollback journal, and a name that does not reveal it."""

    def __init__(self) -> None:
        self.connection = sqlite3.connect("/data/accounts", isolation_level=None, timeout=60)

    def totals(self) -> tuple[int, int, int]:
        assert self.run("PRAGMA integrity_check") == [("ok",)]
        return super().totals()


class MariaDb(Sql):
    def __init__(self) -> None:
        password = Path(os.environ["MARIADB_ROOT_PASSWORD_FILE"]).read_text()
        self.connection = import_module("pymysql").connect(unix_socket="/sockets/mariadb.sock", user="root", password=password, autocommit=True)
        self.run("CREATE DATABASE IF NOT EXISTS bank")
        self.run("USE bank")

    def totals(self) -> tuple[int, int, int]:
        assert [row[-1] for row in self.run("CHECK TABLE accounts, ledger EXTENDED")] == ["OK", "OK"]
        return super().totals()


class MongoDb:
    """A replica set of one member, because a single server has no transactions."""

    def __init__(self) -> None:
        pymongo = import_module("pymongo")
        address = "mongodb://%2Fsockets%2Fmongodb.sock/?directConnection=true&journal=true"
        password = Path(os.environ["MONGO_INITDB_ROOT_PASSWORD_FILE"]).read_text()
        admin = pymongo.MongoClient(address).admin
        is_new = False
        # Only a new server accepts this without a login.
        with contextlib.suppress(pymongo.errors.OperationFailure):
            admin.command("replSetInitiate", {"_id": "bank", "members": [{"_id": 0, "host": "127.0.0.1:27017"}]})
            is_new = True
        deadline = time.monotonic() + 60
        while not admin.command("hello")["isWritablePrimary"]:
            assert time.monotonic() < deadline
            time.sleep(0.2)
        if is_new:
            admin.command("createUser", "chief", pwd=password, roles=["root"])
        self.client = pymongo.MongoClient(address, username="chief", password=password)
        self.bank = self.client.bank

    def open(self) -> None:
        if not self.bank.accounts.find_one():
            self.bank.create_collection("ledger")
            self.bank.accounts.insert_many({"_id": i, "balance": 1000, "note": os.urandom(100)} for i in range(ACCOUNTS))

    def transfer(self, one: int, other: int) -> None:
        with self.client.start_session() as session, session.start_transaction():
            self.bank.accounts.update_one({"_id": one}, {"$inc": {"balance": -7}}, session=session)
            self.bank.accounts.update_one({"_id": other}, {"$inc": {"balance": 7}}, session=session)
            self.bank.ledger.insert_one({"account": one}, session=session)

    def totals(self) -> tuple[int, int, int]:
        assert all(self.bank.command("validate", name, full=True)["valid"] for name in ("accounts", "ledger"))
        balances = [row["balance"] for row in self.bank.accounts.find(sort=[("_id", 1)])]
        return sum(balances), (HALF * 1000 - sum(balances[:HALF])) // 7, self.bank.ledger.count_documents({})


class Valkey:
    """The server checks its files when it starts."""

    def __init__(self) -> None:
        connection = socket.socket(socket.AF_UNIX)
        connection.connect("/sockets/valkey.sock")
        self.stream = connection.makefile("rwb")

    def run(self, script: str) -> int:
        self.stream.write(f'EVAL "{script}" 0\r\n'.encode())
        self.stream.flush()
        answer = self.stream.readline()
        assert answer.startswith(b":"), answer
        return int(answer[1:])

    def open(self) -> None:
        self.run(f"for i = 0, {ACCOUNTS - 1} do redis.call('SETNX', i, 1000) end redis.call('SETNX', 'ledger', 0) return 0")

    def transfer(self, one: int, other: int) -> None:
        self.run(f"redis.call('DECRBY', {one}, 7) redis.call('INCRBY', {other}, 7) return redis.call('INCR', 'ledger')")

    def totals(self) -> tuple[int, int, int]:
        first, second = (self.run(f"local s = 0 for i = {i}, {i + HALF - 1} do s = s + redis.call('GET', i) end return s") for i in (0, HALF))
        return first + second, (HALF * 1000 - first) // 7, self.run("return tonumber(redis.call('GET', 'ledger'))")


def main() -> None:
    kinds: dict[str, Any] = {"sqlite": Sqlite, "mariadb": MariaDb, "mongodb": MongoDb, "valkey": Valkey}
    bank = kinds[os.environ["DATABASE"]]()
    if sys.argv[1] == "check":
        print(*bank.totals())
        return
    bank.open()
    while True:
        bank.transfer(random.randrange(HALF), random.randrange(HALF, ACCOUNTS))
        Path("/tmp/transferring").touch()
        time.sleep(0.05)


main()
