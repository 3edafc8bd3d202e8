"""Shared by the benchmarks and test harnesses. A script adds `config` to `sys.path` to import it.

isolation     namespaces with nothing but loopback
paths         the checkout, its built programs and the cache of tools
ports         free ports on loopback
quantity      memory limits on the command line
readme        the README's example set
resp          a Redis client
rrs_local     the `rrs local` process and its manifest
script        a script's prerequisites and exit
suite_report  the results in pytest's JUnit report
waiting       polling with a deadline
"""
