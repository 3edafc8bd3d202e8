"""redis-py behind Sentinels: see ../follow."""
import sys
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

password, *ports = sys.argv[1:]
# By default a Sentinel that is gone is tried again for seconds before the next one is asked.
options = {"password": password or None, "socket_timeout": 2, "retry": Retry(NoBackoff(), 0)}
sentinel = redis.Sentinel([("127.0.0.1", int(port)) for port in ports], sentinel_kwargs=options, **options)
master = sentinel.master_for("mymaster")
for line in sys.stdin:
    while True:
        try:
            print(master.set("python", line.strip()), flush=True)
            break
        except redis.RedisError:
            time.sleep(0.01)
