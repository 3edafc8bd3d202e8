# Changes of the spec of a set that has started, `from` one `to` another. Without a `field` the change must be accepted; with
# one it must be refused, and name it.
- {case: resuming from hibernation, from: {hibernated: true, persistence: {enabled: true, size: 1Gi}}, to: {persistence: {enabled: true, size: 1Gi}}}
- {case: scaling down while hibernated, field: spec.replicas, from: {hibernated: true, persistence: {enabled: true, size: 1Gi}}, to: {replicas: 1, persistence: {enabled: true, size: 1Gi}}}
- {case: a restore into a set that exists, field: spec.bootstrap, from: {}, to: {bootstrap: {fromBackup: {name: b}}}}
- {case: changing the bootstrap backup, from: {bootstrap: {fromBackup: {name: a}}}, to: {bootstrap: {fromBackup: {name: b}}}}
- {case: removing the bootstrap backup, from: {bootstrap: {fromBackup: {name: a}}}, to: {}}
- {case: scaling up, from: {replicas: 3}, to: {replicas: 5}}
- {case: scaling down, from: {replicas: 5}, to: {replicas: 3}}
- {case: down to two under Quorum, field: spec.durability, from: {durability: Quorum}, to: {replicas: 2, durability: Quorum}}
- {case: stricter durability, from: {}, to: {durability: Quorum}}
- {case: another topology, from: {topology: {type: Star}}, to: {topology: {type: Chain}}}
- {case: another config, from: {config: {maxmemory: 1gb}}, to: {config: {maxmemory: 2gb, timeout: "10"}}}
- {case: pause, from: {}, to: {paused: true}}
- {case: persistence on, from: {}, to: {persistence: {enabled: true, size: 1Gi}}}
- {case: persistence off, field: spec.persistence.enabled, from: {persistence: {enabled: true, size: 1Gi}}, to: {}}
- case: a larger volume
  from: {persistence: {enabled: true, size: 1Gi}}
  to: {persistence: {enabled: true, size: 1.5Gi}}
- case: the same size in another unit
  from: {persistence: {enabled: true, size: 1Gi}}
  to: {persistence: {enabled: true, size: 1024Mi}}
- case: a smaller volume
  from: {persistence: {enabled: true, size: 1Gi}}
  to: {persistence: {enabled: true, size: 1G}}
- case: no size any more
  field: spec.persistence.size
  from: {persistence: {enabled: true, size: 1Gi}}
  to: {persistence: {enabled: true}}
- case: another storage class
  from: {persistence: {enabled: true, size: 1Gi, storageClassName: fast}}
  to: {persistence: {enabled: true, size: 1Gi, storageClassName: slow}}
- case: adding a storage class
  from: {persistence: {enabled: true, size: 1Gi}}
  to: {persistence: {enabled: true, size: 1Gi, storageClassName: slow}}
- case: removing the storage class
  from: {persistence: {enabled: true, size: 1Gi, storageClassName: fast}}
  to: {persistence: {enabled: true, size: 1Gi}}
- case: another reclaim policy
  from: {persistence: {enabled: true, size: 1Gi}}
  to: {persistence: {enabled: true, size: 1Gi, reclaimPolicy: Delete}}
- {case: adding a password Secret, from: {}, to: {auth: {secretRef: {name: mine}}}}
- {case: another password, from: {auth: {secretRef: {name: mine}}}, to: {auth: {secretRef: {name: yours}}}}
- {case: removing the password Secret, from: {auth: {secretRef: {name: mine}}}, to: {}}
- {case: adding a user, from: {}, to: {auth: {users: [{name: "a", rules: "%R~a:* allchannels +@read (~b +set)", secretRef: {name: s}}]}}}
- {case: adding an empty auth, from: {}, to: {auth: {}}}
