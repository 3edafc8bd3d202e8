module redisreplicaset.io/latency-load

go 1.27.0

require github.com/HdrHistogram/hdrhistogram-go v1.4.0
