one-singleton violated by n3, n2: n3 and n2 both run the singleton job
     4.  0.000s  network partition: n1 / n2, n3
   772. 10.000s  all cut links are healed
  1253. 12.000s  network partition: n1, n2 / n3
  1335. 13.000s  all cut links are healed
  1428. 14.000s  network partition: n1, n3 / n2
  1429. 14.000s  the link n2 -> n3 is healed
  1709. 18.523s  n3/cluster/core/daemon gets GossipEnvelope from n2
  1714. 18.523s  n3 sees n1 as unreachable
  2088. 20.541s  n2 lets its split-brain resolver down n3 (DownUnreachable), and logs "SBR took decision DownUnreachable and is downing [n3], [2] unreachable of [2] members"
  2150. 20.551s  n2 sees n3 as Down, removes n1 from its cluster, and removes n3 from its cluster
  2176. 21.044s  n3 starts the singleton job, and logs "Member removed [n1], previous oldest [n1]"
  2206. 21.551s  n2 starts the singleton job, and logs "Member removed [n1], previous oldest [n1]"
  The setting akka.cluster.split-brain-resolver.stable-after = 1s matters: with 10s, this schedule passes.
  It passes if step 1428 does not happen.
