"""The parts of `config/bench/sync`.

cases       each case's name, load and scenario
standalone  scenario: empty replicas join a standalone master
pods        scenarios: a set gains a pod, or restarts all of them
away        scenario: a replica and a standby set return after a failover
steady      scenario: throughput with and without the disk backlog
catch_up    measures one catch-up under load, and compares digests
result      a row of the output, and its targets
workload    the data, as prebuilt requests
writer      a client that writes at a fixed rate
link        a TCP proxy that limits bandwidth, and can be cut
testbed     a case's directory, cgroups and standalone servers
local_set   a set under `rrs local`, whose data nodes start through `pod`
"""
