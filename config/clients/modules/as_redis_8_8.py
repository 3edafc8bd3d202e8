"""A pytest plugin that makes the suites run their tests for Redis 8.8.

They skip tests by the `redis_version` of INFO. The data node reports an earlier one, although its JSON and Bloom
commands are those of 8.8.
"""

from typing import Any

import redis

_info = redis.Redis.info


def _info_of_8_8(*arguments: Any, **options: Any) -> Any:
    fields = _info(*arguments, **options)
    return fields | {"redis_version": "8.8.0"} if "redis_version" in fields else fields


redis.Redis.info = _info_of_8_8
