"""Does what `hashes` and `ranges` of tree.sh do, in one process and without temporary files."""

import hashlib
import os
import sys
from collections import deque
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from typing import BinaryIO, Deque

THREADS = 2
BLOCK_BYTES = 1 << 20


def open_file(name: bytes) -> BinaryIO:
    # The file may have become a pipe since it was listed.
    return open(os.open(name, os.O_RDONLY | os.O_NONBLOCK), "rb")


def hash_batch(line: bytes) -> str:
    """A file that cannot be read to the end has fewer hashes than were requested."""
    name, offset, *runs = line.split()
    answer = []
    with suppress(OSError), open_file(bytes(int(octal, 8) for octal in name.split(b"\\")[1:])) as file:
        file.seek(int(offset))
        for run in runs:
            total, length = map(int, run.split(b"/"))
            for _ in range(total // length):
                piece = file.read(length)
                if piece:
                    answer.append(hashlib.sha256(piece).hexdigest() + " -\n")
    return "".join(answer)


def hashes() -> None:
    begun: Deque[Future] = deque()
    with ThreadPoolExecutor(THREADS) as pool:
        for line in sys.stdin.buffer:
            begun.append(pool.submit(hash_batch, line))
            if len(begun) > THREADS:
                print(begun.popleft().result(), flush=True)
        for batch in begun:
            print(batch.result(), flush=True)


def ranges(name: bytes) -> None:
    with open_file(name) as file:
        for line in sys.stdin.buffer:
            offset, length = map(int, line.split())
            file.seek(offset)
            for done in range(0, length, BLOCK_BYTES):
                sys.stdout.buffer.write(file.read(min(BLOCK_BYTES, length - done)))
    sys.stdout.buffer.flush()


try:
    if len(sys.argv) > 1:
        ranges(os.fsencode(sys.argv[1]))
    else:
        hashes()
except OSError as error:
    sys.exit(error.strerror)
