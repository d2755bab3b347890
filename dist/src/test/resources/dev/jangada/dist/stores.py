"""A client of a MongoDB replica set or an etcd. Arguments: STORE ACTION MEMBER..., where "write" runs until its first error."""

import base64
import json
import sys
import time
import urllib.request
from importlib import import_module
from typing import Any

store, action, *members = sys.argv[1:]


class MongoDb:
    def __init__(self) -> None:
        connect = import_module("pymongo").MongoClient
        self.each = [connect(member, directConnection=True) for member in members]
        self.all = connect(members, replicaSet="set", retryWrites=False, w="majority")

    def form(self) -> None:
        self.each[0].admin.command("replSetInitiate", {"_id": "set", "members": [{"_id": i, "host": host} for i, host in enumerate(members)]})

    def add(self) -> None:
        self.all.shop.orders.insert_one({})

    def term(self) -> Any:
        return self.all.admin.command("replSetGetStatus")["term"]

    def contents(self) -> list[list[str]]:
        return [sorted(str(order["_id"]) for order in member.shop.orders.find()) for member in self.each]


class Etcd:
    def post(self, member: str, path: str, body: dict[str, Any]) -> Any:
        with urllib.request.urlopen(f"http://{member}/v3/{path}", json.dumps(body).encode(), timeout=30) as answer:
            return json.load(answer)

    def add(self) -> None:
        self.post(members[0], "kv/put", {"key": base64.b64encode(str(time.time_ns()).encode()).decode()})

    def term(self) -> Any:
        return self.post(members[0], "maintenance/status", {})["raftTerm"]

    def contents(self) -> list[list[str]]:
        everything = {"key": "AA==", "range_end": "AA==", "serializable": True}
        return [[entry["key"] for entry in self.post(member, "kv/range", everything)["kvs"]] for member in members]


client: Any = MongoDb() if store == "mongo" else Etcd()
while action == "write":
    client.add()
    time.sleep(0.1)
if action == "count":
    first, *others = client.contents()
    assert all(other == first for other in others), "the members differ"
    print(len(first))
else:
    print(getattr(client, action)())
