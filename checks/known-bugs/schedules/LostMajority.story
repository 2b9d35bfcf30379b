majority-survives violated by n3, n4: n3 removes n3, n4 (DownIndirectlyConnected) from a healthy majority: 2 of 3 nodes were always connected
  1578. 10.000s  n1 crashes
  1902. 14.509s  n2 sees n1 as unreachable
  2416. 20.000s  n2 is asked to shut down
  2422. 20.013s  n2/cluster/core/daemon gets Leave from n2/cluster/$a, and logs "Marked address [n2] as [Leaving]"
  2425. 20.013s  n2 sees n2 as Leaving
  3310. 30.027s  n2/remoting-terminator gets Done, and logs "Remoting shut down"
  3592. 35.064s  n4 sees n2 as unreachable
  3683. 35.945s  n2 runs again as a new process                                                       TwoCrashes.java:24
  3795. 36.954s  n4/cluster/core/daemon gets InitJoin from n2, and logs "Received InitJoin message from [Actor[n2/system/cluster/core/daemon/joinSeedNodeProcess-1#-37114427]] to [n4]"
  3797. 36.956s  n2/cluster/core/daemon/joinSeedNodeProcess-1 gets InitJoinAck from n4, and logs "Received InitJoinAck message from [Actor[n4/system/cluster/core/daemon#1442115592]] to [n2]"
  3800. 36.958s  n4/cluster/core/daemon gets Join from n2, and logs "New incarnation of existing member [Member(n2, Leaving)] is trying to join"
  3839. 37.082s  n3 sees n2 as Down
  5403. 58.071s  n3 lets its split-brain resolver down n1, n3, n4 (DownIndirectlyConnected), and logs "SBR double DownIndirectlyConnected decision, downing all instead"
  It passes if step 2416 happens 10s later.
