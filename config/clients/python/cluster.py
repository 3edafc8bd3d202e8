"""The redis-py workload of config/shards/clients."""

import itertools
import sys
import time

import redis

_, host, port, transport, script, *keys = sys.argv[1:]
client = redis.RedisCluster(host=host, port=int(port), ssl=transport == "tls")
for key in itertools.cycle(keys):
    try:
        print("ok", key, client.incr(key), int(client.eval(script, 1, key)), int(client.mget(key, f"{key}:absent")[0]))
    except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
        print("error", repr(error))
    sys.stdout.flush()
    time.sleep(0.01)
