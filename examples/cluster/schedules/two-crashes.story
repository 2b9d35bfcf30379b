majority-survives violated by n3, n4, n5: n3 removes n3, n4, n5 (DownIndirectlyConnected) from a healthy majority: 3 of 5 nodes were always connected
  4171. 20.000s  n1 crashes
  4637. 24.069s  n3/cluster/core/daemon gets its timer ReapUnreachableTick after 1s, and logs "Marking node as UNREACHABLE [Member(n1, Up)]"
  4643. 24.069s  n3 sees n1 as unreachable
  4672. 24.158s  n2 sees n1 as unreachable
  4763. 24.583s  n5/cluster/core/daemon gets GossipEnvelope from n4
  5438. 30.000s  n2 crashes
  5744. 34.169s  n3/cluster/core/daemon gets its timer ReapUnreachableTick after 1s, and logs "Marking node as UNREACHABLE [Member(n2, Up)]"
  5752. 34.169s  n3 sees n2 as unreachable
  5821. 34.681s  n4/cluster/core/daemon gets its timer ReapUnreachableTick after 1s, and logs "Marking node as UNREACHABLE [Member(n2, Up)]"
  5835. 34.682s  n4 sees n2 as unreachable
  7357. 54.369s  n3 lets its split-brain resolver down n1, n2, n3, n4, n5 (DownIndirectlyConnected), and logs "SBR double DownIndirectlyConnected decision, downing all instead"
  It passes if step 5438 happens 60s later.
