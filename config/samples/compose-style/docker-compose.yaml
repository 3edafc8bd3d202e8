# A master, two replicas and three Sentinels. They rewrite their config files, so work in a copy of this directory:
#   make image && docker load -i target/redisreplicaset-node.tar
#   cp -r config/samples/compose-style /tmp/recipe && cd /tmp/recipe && OWNER=$(id -u) docker compose up
# IMAGE=redis:7.0 runs Redis on the same files. Host networking is needed: Sentinels return addresses that clients
# could not reach behind a port mapping.
x-process: &process
  image: ${IMAGE:-redisreplicaset/node:0.5.0-SNAPSHOT}
  user: ${OWNER:?the id of the user who owns this folder}
  network_mode: host
  working_dir: /recipe
  volumes: [".:/recipe"]

services:
  redis-6380:
    <<: *process
    command: [redis-6380.conf]
  redis-6381:
    <<: *process
    command: [redis-6381.conf]
  redis-6382:
    <<: *process
    command: [redis-6382.conf]
  sentinel-26380:
    <<: *process
    command: [sentinel-26380.conf, --sentinel]
    depends_on: [redis-6380]
  sentinel-26381:
    <<: *process
    command: [sentinel-26381.conf, --sentinel]
    depends_on: [redis-6380]
  sentinel-26382:
    <<: *process
    command: [sentinel-26382.conf, --sentinel]
    depends_on: [redis-6380]
