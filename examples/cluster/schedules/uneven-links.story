one-singleton violated by n3, n2: n3 and n2 both run the singleton job
  3099. 34.000s  the link n1 -> n2 is cut
  3312. 37.000s  the link n3 -> n2 is cut
  3404. 38.729s  n2 sees n1 as unreachable
  3738. 40.875s  n3 lets its split-brain resolver down n2 (DownIndirectlyConnected), and logs "SBR took decision DownIndirectlyConnected and is downing [n2], [2] unreachable of [2] members, indirectly connected [n2, n1]"
  3794. 41.759s  n2 sees n3 as unreachable
  3809. 41.885s  n3 lets its split-brain resolver down no node (DownIndirectlyConnected), and logs "SBR took decision DownIndirectlyConnected and is downing [], [2] unreachable of [1] members, indirectly connected [n2, n1]"
  3830. 41.885s  n3 removes n1 from its cluster, and removes n2 from its cluster
  3880. 42.560s  n3 gets Status from n2, and sends Quarantined to n2
  3892. 42.768s  n2 lets its split-brain resolver down n3 (DownUnreachable), and logs "SBR took decision DownUnreachable and is downing [n3], [2] unreachable of [2] members"
  3919. 42.769s  n2 sees n3 as Down, removes n1 from its cluster, and removes n3 from its cluster
  3983. 42.897s  n3 starts the singleton job, and logs "Member removed [n2], previous oldest [n2]"
  4005. 43.779s  n2 starts the singleton job, and logs "Member removed [n1], previous oldest [n1]"
  The setting akka.cluster.split-brain-resolver.stable-after = 1s matters: with 10s, this schedule passes.
  It passes if step 3312 happens 10s later.
