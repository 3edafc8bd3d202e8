"""The parts of config/bench/latency.

cases       the limits and loads
sets        a set of data nodes and one of Valkey, with the same operations
scenarios   what happens to a set under load, and which windows of time are measured
generator   the load generators, in load/ and bullmq-load.js, and their samples
targets     the ratios to Valkey that are wanted
plot        latency over time
"""
