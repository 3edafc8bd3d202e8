"""The redis-py workload of config/shards/clients."""

import sys

import redis

_, host, port, transport, script = sys.argv[1:]
client = redis.RedisCluster(host=host, port=int(port), ssl=transport == "tls")
for key in map(str.strip, sys.stdin):
    try:
        print("ok", key, client.incr(key), int(client.eval(script, 1, key)), int(client.mget(key, f"{key}:absent")[0]))
    except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
        print("error", repr(error))
    sys.stdout.flush()
