# `make` prints the help text that follows each target.
SHELL := /bin/bash
.DEFAULT_GOAL := help

# config/toolchain/fetch links the tools that this machine lacked here.
export PATH := $(or $(RRS_TOOLCHAIN_HOME),$(HOME)/.cache/rrs-toolchain)/bin:$(PATH)

# CDPATH makes `cd` print its target, which breaks the scripts that look up their own directory.
unexport CDPATH

# Without these options JDK 25 prints warnings about Maven's own libraries.
MAVEN_JVM := --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED
MVN := JAVA_HOME="$$(config/jdk25)" MAVEN_OPTS="$(MAVEN_JVM) $$MAVEN_OPTS" mvn -B -ntp
# Error Prone takes most of the build's time, so it is off until tests have been compiled in this checkout.
SKIP_TESTS := -Dmaven.test.skip $(if $(wildcard */target/test-classes),,-Drrs.unchecked)
TEST_OPTIONS = $(if $(MODULE),--module '$(MODULE)') $(if $(TEST),--test '$(TEST)') $(ARGS)
# config/test/run exports its --seed as RRS_TEST_SEED.
SEED_OPTION = $(if $(RRS_TEST_SEED),--seed $(RRS_TEST_SEED))
SEED_PROPERTY = $(if $(RRS_TEST_SEED),-Dtest.seed=$(RRS_TEST_SEED))
TOOLS := jdk maven python
BUILT := operator/target/dist/built
SOURCES := $(shell find pom.xml .mvn */pom.xml */src/main config/launcher config/image -type f)

##@ Run and build

.PHONY: help
help: ## Print the targets.
	@awk -F ':.*## ' '/^##@/ {print "\n" substr($$0, 5)} /^[a-z0-9-]+:.*## / {printf "  make %-16s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: run
run: TOOLS := jdk maven
run: $(BUILT) ## Run a set of three nodes on this machine, without a cluster: the master is at port 7000 if that is free (ARGS=--help: options).
	@trap : INT; JAVA25_HOME="$$(config/jdk25)" operator/target/dist/bin/rrs local config/samples/cache.yaml \
	  $(if $(filter --port% --replica-port% --node-port% --find-ports,$(ARGS)),,--find-ports) $(ARGS) || [ $$? -eq 130 ] # 130: Ctrl-C, the normal way to stop

.PHONY: sentinel-demo
sentinel-demo: $(BUILT) ## Start a master, two replicas and three Sentinels, kill the master, and print the Sentinel events.
	@JAVA25_HOME="$$(config/jdk25)" config/samples/compose-style/demo $(ARGS)

.PHONY: toolchain
toolchain: ## Fetch the JDK, Maven and Python if they are missing; the other targets do this too.
	@config/toolchain/fetch $(TOOLS)

.PHONY: build
build: toolchain ## Build both modules and the two launchers, without tests.
	@$(MVN) -q package $(SKIP_TESTS)
	@if python3 -c 'import sys; sys.exit(sys.version_info < (3, 10))' 2>/dev/null; then \
	  config/image/aot "$$(config/jdk25)" "$(CURDIR)/datanode/target/dist/lib" rrs-node config/image/training/rrs-node && \
	  { config/image/aot "$$(config/jdk25)" "$(CURDIR)/operator/target/dist/lib" rrs config/image/training/rrs || \
	    echo 'rrs gets no AOT cache, and starts more slowly.'; }; \
	else echo 'Without Python 3.10 the programs get no AOT cache, and start more slowly.'; fi
	@touch $(BUILT)

# The build output for `make run`, rebuilt when a source file is newer.
$(BUILT): $(SOURCES) | toolchain
	@echo 'Building; the first time fetches the libraries and takes a minute or two.'
	@$(MAKE) -s build TOOLS='$(TOOLS)'

##@ Test

# Runs before `toolchain`, so that one message names every missing package.
.PHONY: test-packages
test-packages:
	@config/toolchain/packages --for-tests

.PHONY: test
test: test-packages toolchain ## Lint, then run the unit, simulation and smoke tests; needs no root (MODULE=operator, TEST=Class#method, TIER=unit).
	@config/test/run $(or $(TIER),$(if $(TEST),all,everyday)) $(TEST_OPTIONS)

.PHONY: test-quick
test-quick: toolchain ## Run the unit and simulation tests, which start no other program (MODULE, TEST).
	@config/test/run quick $(TEST_OPTIONS)

.PHONY: test-all
test-all: test-packages toolchain ## Run all of CI's tiers, including integration, Redis's suite and a real Kubernetes; needs root (ARGS=--help: options).
	@config/test/run $(or $(TIER),all) $(TEST_OPTIONS)

.PHONY: test-long
test-long: toolchain ## Run what CI leaves out, with a random seed; takes hours, resumes, and needs root (TIER=compat: one part; ARGS=--help: all parts).
	@config/test/run $(or $(TIER),long --resume) --record --seed random $(TEST_OPTIONS)

.PHONY: test-long-status
test-long-status: toolchain ## Print each long part's result, seed, time and commit for this source; fail unless all have passed.
	@config/test/long-status

.PHONY: test-k3s
test-k3s: toolchain ## Run the cluster tier on k3s in a container; needs a Docker engine.
	@config/test/k3s $(TEST_OPTIONS)

.PHONY: coverage
coverage: toolchain ## Run the unit and simulation tests with JaCoCo; the reports go to */target/site/jacoco.
	@$(MVN) -q -Pcoverage test

##@ Package

.PHONY: image
image: build ## Build both container images as tar files under target/; needs no Docker engine.
	@config/image/build

.PHONY: push
push: ## Build both images, push them to REGISTRY=host/path, and print the Helm command (TAG, ARCHITECTURES, TLS_VERIFY).
	@config/image/push --check
	@$(MAKE) -s $(BUILT) >&2
	@config/image/push

.PHONY: dist
dist: toolchain $(BUILT) ## Pack the programs into target/redisreplicaset-VERSION.tar.gz, which runs from any directory.
	@config/dist/build

.PHONY: release
release: test-long-status build ## Build the release artifacts under target/release, signed with KEY=<GPG key>, if all long tests have passed; publish nothing.
	@config/release/build "$(KEY)" $(PREVIOUS)

##@ Development cluster

.PHONY: cluster
cluster: image ## Start a local Kubernetes cluster with the operator; needs root (NODES=3: three worker nodes instead of one node).
	@config/cluster/up >/dev/null
	@config/cluster/load target/redisreplicaset-node.tar target/redisreplicaset-operator.tar >/dev/null
	@$(if $(NODES),config/cluster/node scale $(NODES))
	@config/cluster/install
	@echo 'The cluster and the operator are running. Next:'
	@echo '  eval "$$(config/cluster/env)"                # point kubectl and helm at it'
	@echo '  kubectl apply -f config/samples/cache.yaml'
	@echo '  kubectl get rrs cache -o wide --watch'
	@echo '  kubectl describe rrs cache                  # status and Events'
	@echo '  config/cluster/kill cache-0                 # kill -9 the master to trigger a failover'
	@echo '  config/cluster/node --help                  # add nodes, power one off, cut its network'
	@echo '  make cluster-down'

.PHONY: cluster-down
cluster-down: ## Stop the local cluster and delete its containers and data.
	@config/cluster/down

##@ Compatibility with Redis and its clients

.PHONY: compat
compat: build ## Run the test suites of Redis 7.0 and Valkey 8.1 against the node, alone and mixed with real servers.
	@config/compat/run
	@config/compat/run external
	@config/compat/run mixed
	@config/compat/run sentinel
	@SUITE=valkey config/compat/run

.PHONY: fuzz
fuzz: build ## Send the same random commands to the node and Redis 7.4, and compare them (ARGS=--help: options).
	@config/test/tools reference
	@config/compat/fuzz $(ARGS)

.PHONY: clients
clients: build ## Test the node with redis-py, ioredis, node-redis and go-redis, and verify docs/client-timeouts.md and docs/frameworks.md.
	@config/test/tools reference
	@config/clients/run
	@config/clients/suites/run
	@config/clients/modules/run
	@config/clients/modules/failover
	@config/clients/follow
	@config/clients/dead-master
	@config/sizes/in-pods 512Mi config/clients/frameworks/run

.PHONY: clients-shards
clients-shards: build ## Run Redis Cluster clients through a resharding and a failover, with and without TLS, and redis-py's tests (ARGS=--help: options).
	@config/shards/clients $(ARGS)
	@config/shards/clients --tls $(ARGS)
	@$(if $(ARGS),:,config/shards/settings)
	@$(if $(ARGS),:,config/shards/suite)

##@ Benchmarks

.PHONY: bench
bench: build ## Measure the node against Valkey 9.1 and Redis 8.8 in the same run, about 20 minutes (ARGS=--help: options).
	@config/bench/throughput $(ARGS)

.PHONY: bench-latency
bench-latency: build ## Measure latency at an ordinary load under CPU limits against Valkey 9.1, as root, over two hours (ARGS=--help: options).
	@config/bench/latency $(ARGS)

.PHONY: bench-writes
bench-writes: build ## Measure replicated and durable writes against Valkey 9.1, fresh and warm, about 20 minutes (ARGS=--help: options).
	@config/bench/writes $(ARGS)

.PHONY: bench-parts
bench-parts: $(BUILT) ## Run JMH microbenchmarks of the parser, hash table, tree and dispatch, about four minutes (ARGS=-h: options).
	@config/bench/parts $(ARGS)

.PHONY: bench-scripts
bench-scripts: build ## Measure Lua and BullMQ on fresh, warm and just promoted data nodes against Redis and Valkey (ARGS=--help: options).
	@config/bench/scripts $(ARGS)

.PHONY: bench-large-keys
bench-large-keys: build ## Measure how long COPY and DUMP of a large collection block, against Redis and Valkey (ARGS=--help: options).
	@config/bench/large-keys $(ARGS)

.PHONY: bench-data-types
bench-data-types: build ## Measure the memory and CPU time of JSON documents and Bloom filters, about three minutes (ARGS=--help: options).
	@config/bench/data-types $(ARGS)

.PHONY: bench-failover
bench-failover: build ## Measure the failover against Valkey 9.1 and Redis 8.8 with Sentinel, in the same run.
	@config/bench/failover $(ARGS)

.PHONY: bench-busy
bench-busy: build ## Run long commands and endless scripts against a local set, about six minutes (ARGS=--help: options).
	@config/bench/busy $(ARGS)

.PHONY: bench-memory
bench-memory: build ## Measure data nodes under memory limits against Valkey, as root, over an hour (ARGS=--help: options).
	@config/bench/memory $(ARGS)

.PHONY: bench-sync
bench-sync: build ## Measure how replicas catch up under load, as root, about half an hour (ARGS=--help: options).
	@config/bench/sync $(ARGS)

.PHONY: bench-archive
bench-archive: build ## Measure what archiving costs a master, and an archiver's memory, about a quarter of an hour (ARGS=--help: options).
	@config/bench/archive $(ARGS)

.PHONY: bench-archive-restore
bench-archive-restore: build ## Time a restore from a distant bucket against an earlier build, about two minutes (ARGS=its bin/rrs).
	@config/bench/archive-restore $(ARGS)

.PHONY: bench-archive-start
bench-archive-start: build ## Measure the listings and memory of an archiver's start with 64 shards, about a minute (ARGS=--help: options).
	@config/bench/archive-start $(ARGS)

.PHONY: bench-sentinel
bench-sentinel: build ## Measure our Sentinel against those of Valkey 9.1 and Redis 8.8: failovers, and 100 masters (ARGS=--help: options).
	@config/bench/sentinel $(ARGS)

.PHONY: bench-sets
bench-sets: toolchain $(BUILT) ## Measure one operator with 200 sets of three, about five minutes (ARGS=--help: options).
	@config/bench/sets $(ARGS)

.PHONY: bench-shards
bench-shards: build ## Measure a sharded set against a Valkey 9.1 cluster in the same run (ARGS=--help: options).
	@config/shards/bench $(ARGS)

.PHONY: bench-planned
bench-planned: build ## Measure how planned changes affect a Jedis pool, about ten minutes (ARGS="3 drain": rounds, changes).
	@$(MVN) -q test-compile
	@config/bench/planned $(ARGS)

.PHONY: bench-cluster
bench-cluster: image ## Measure write gaps through a Service on Kubernetes, as root (ARGS="3 kill switchover": rounds, scenarios).
	@$(MVN) -q test-compile
	@config/bench/cluster $(ARGS)

.PHONY: bench-node-loss
bench-node-loss: image ## Measure the loss of a Kubernetes node and of the API server, as root (ARGS="3 master-node": rounds, scenarios).
	@$(MVN) -q test-compile
	@config/bench/node-loss $(ARGS)

##@ Fault injection

.PHONY: torture
torture: build ## Inject faults into sets under load for 15 minutes, and check every acknowledged write (ARGS=--help: options).
	@$(MVN) -q test-compile
	@config/torture/run $(SEED_OPTION) $(ARGS)

.PHONY: torture-nodes
torture-nodes: build ## Fail the Kubernetes nodes of `make cluster` under load, and check every acknowledged write (ARGS=--help: options).
	@$(MVN) -q test-compile
	@config/torture/nodes $(ARGS)

.PHONY: torture-shards
torture-shards: build ## Kill masters and the operator at each step of a slot migration, and check every write (ARGS=--help: options).
	@python3 -B -m unittest discover -qbs config/shards
	@config/shards/torture $(SEED_OPTION) $(ARGS)

.PHONY: latency
latency: toolchain $(BUILT) ## Start, switch over, fail over and reshard with every packet delayed; needs root (ARGS=--help: options).
	@config/latency/run $(ARGS)

.PHONY: tree-kills
tree-kills: toolchain ## Kill the middle node of a tree of seven 30 times under a writer, and check that no full sync occurs.
	@$(MVN) -q verify $(SEED_PROPERTY) -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false \
	  -Dit.test=LocalTreeIT -Dfailsafe.failIfNoSpecifiedTests=false -Dtree.rounds=30

.PHONY: power-cuts
power-cuts: toolchain ## Kill all nodes of a set at once under writers, 50 times with QuorumFsync and 50 with everysec, and check what is lost.
	@$(MVN) -q verify $(SEED_PROPERTY) -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false \
	  -Dit.test=LocalPowerCutIT -Dfailsafe.failIfNoSpecifiedTests=false -Dpowercut.rounds=50

.PHONY: nftables
nftables: image ## Run switchovers, a rolling update and failovers behind kube-proxy in nftables mode, as root.
	@RRS_PROXY_MODE=nftables config/test/run cluster --no-build --strict $(SEED_OPTION) \
	  --test 'ChangeE2E#the_switchover_annotation*,ChangeE2E#*rolling_update,FailoverE2E#*ing_the_master*'

.PHONY: sizes-service
sizes-service: cluster ## Compare large work on the README's set with Valkey, through its Service, as root. Stops the local cluster.
	@trap config/cluster/down EXIT; eval "$$(config/cluster/env)"; config/sizes/run --service

.PHONY: soak
soak: image ## Run the README's set on the local cluster under load and faults for two hours, as root (ARGS='--minutes 10 --seed 1').
	@config/soak/run $(SEED_OPTION) $(ARGS)

.PHONY: guest
guest: build ## Test memory limits, true power cuts and disk errors on a guest kernel (ARGS=--help: scenarios and options).
	@config/test/tools guest
	@config/guest/run $(ARGS)

.PHONY: recovery-matrix
recovery-matrix: image ## Check each cell of the recovery table in docs/durability.md on the local cluster, as root (CELLS='async/kill/*').
	@rm -f */target/failsafe-reports/failsafe-summary.xml # Failsafe would count the failures of earlier runs
	@set -o pipefail; eval "$$(config/cluster/env 2>/dev/null)"; $(MVN) -q test-compile failsafe:integration-test failsafe:verify \
	  $(SEED_PROPERTY) -Dit.test=RecoveryMatrixE2E -Dfailsafe.failIfNoSpecifiedTests=false '-Drrs.recovery.cells=$(or $(CELLS),*)' | \
	  { ran=false; while IFS= read -r line; do echo "$$line"; [[ $$line != *'cell  '* ]] || ran=true; done; $$ran; } # a skip is a failure

##@ Source code

.PHONY: lint
lint: toolchain ## Check formatting, comments and scripts; change nothing.
	@config/test/run lint

.PHONY: docs
docs: toolchain ## Build the manual as a searchable site in target/site.
	@config/docs/build

.PHONY: format
format: toolchain ## Format the sources.
	@$(MVN) -q spotless:apply
	@config/test/comments --refill

.PHONY: clean
clean: toolchain ## Delete the build output.
	@$(MVN) -q clean
