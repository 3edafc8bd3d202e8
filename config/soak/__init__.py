"""The soak: the README's set under load and faults for hours. `run` is the entry point.

schedule      the seeded order of disruptions (pure)
plateau       whether a resource levels off (pure)
incidents     Warning Events and container exits, and the disruptions that explain them (pure)
ledger        whether a copy of the data has every acknowledged write (pure)

cluster       the development cluster, kubectl and the plugin
watch         Kubernetes objects, kept current by a watch
certificates  the CA and the certificate of the primary set
sets          one RedisReplicaSet: its status, changes and connections
testbed       the namespace with both sets and the archive
writer        the numbered writer
jobs          BullMQ's producer and worker
recorder      the timeline, incidents and pod logs
sampler       each process's memory, threads, file descriptors and disk use
disruptions   each fault and planned change, with the incidents that it may cause
checks        the checks of the data
trial         the phases of a run, and its verdicts
"""
