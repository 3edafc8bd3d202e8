"""The Promela model of the cut-over, and its checks."""
