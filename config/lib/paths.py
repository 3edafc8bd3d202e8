"""The checkout, its built programs and the cache of tools."""

import os
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]
NODE = PROJECT / "datanode/target/dist/bin/rrs-node"
RRS = PROJECT / "operator/target/dist/bin/rrs"
CLUSTER_HOME = Path(os.environ.get("RRS_CLUSTER_HOME") or Path.home() / ".cache/rrs-cluster")
