one-singleton violated by n1, n3: n1 and n3 both run the singleton job
  2003. 20.000s  network partition: n1 / n2
  2329. 24.514s  n2 sees n1 as unreachable
  2782. 30.000s  all cut links are healed
  2932. 30.575s  n2 sees n1 as reachable again
  2979. 31.000s  network partition: n1, n2 / n3
  3294. 35.625s  n2 sees n3 as unreachable
  3942. 45.395s  n3 lets its split-brain resolver down n1, n2 (DownIndirectlyConnected), and logs "SBR took decision DownIndirectlyConnected and is downing [n1, n2], [2] unreachable of [3] members, indirectly connected [n1, n2]"
  3976. 45.395s  n3/cluster/core/daemon gets LeaderActionsTick, and logs "Leader can perform its duties again"
  4021. 45.396s  n3 sees n1 as Down, n2 as Down, removes n1 from its cluster, and removes n2 from its cluster
  4723. 56.215s  n1 lets its split-brain resolver down n3 (DownUnreachable), and logs "SBR took decision DownUnreachable and is downing [n3], [1] unreachable of [3] members"
  4746. 56.216s  n1 sees n3 as Down
  4859. 57.226s  n1 removes n3 from its cluster
  5454. 65.405s  n3 starts the singleton job, and logs "Member removed [n1], previous oldest [n1]"
  It passes if step 2979 happens 1s later.
