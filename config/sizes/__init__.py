"""The differential test at real sizes: see `run`.

ballast     the keys that fill a data node
case        what a case consists of, and what it runs against
comparison  runs a case on both servers, and gives the verdict
data        seeded collections and strings
named       the cases with fixed inputs
pod_limits  the limits of a pod for the data nodes of other harnesses: see `in-pods`
quorum      a Quorum set without an operator
replies     digests of raw replies
seeded      the cases whose inputs come from the seed
servers     starts the data nodes and Valkey
work        the kinds of work, with their sizes as parameters
"""
