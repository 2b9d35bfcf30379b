available violated: the singleton nightly-job has not run for 40s, although a majority of the nodes was healthy
  1168. 10.000s  n1 crashes
  1342. 14.086s  n3/cluster/core/daemon gets a timer after 1s, and logs "Marking node as UNREACHABLE [Member(n1, Up)]"
  1347. 14.086s  n3 sees n1 as unreachable
  1375. 14.415s  n2 sees n1 as unreachable
  It passes if step 1168 does not happen.
