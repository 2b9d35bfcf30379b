downs-itself violated: Greeter on n1 has downed=false; Greeter on n2 has downed=true; Greeter on n3 has downed=false
  2119. 20.000s  n3 is asked to shut down
  2139. 20.001s  n3 sees n3 as Leaving
  2286. 21.000s  the link n2 -> n3 is cut
  2376. 21.876s  n1 sees n3 as Exiting
  2738. 25.197s  n1 sees n2 as unreachable
  3278. 31.000s  all cut links are healed
  3502. 33.605s  n2/greeter gets its timer tick after 1s, and sends hello to itself, n1, n3           SlowLeave.java:46
  3503. 33.605s  n2/greeter gets hello, and has no handler for hello
  3506. 33.605s  n3 gets hello from n2, and sends Quarantined to n2
  3509. 33.606s  n2/cluster/core/daemon/downingProvider gets Quarantined from n3, lets its split-brain resolver down n2 (DownSelfQuarantinedByRemote), and logs "SBR took decision DownSelfQuarantinedByRemote and is downing [n2] including myself,, [1] unreachable of [2] members"
  3510. 33.606s  n2/cluster/core/daemon gets Down from n2/cluster/core/daemon/downingProvider, and logs "Marking unreachable node [n2] as [Down]"
  3511. 33.606s  n2/cluster/core/publisher gets PublishChanges from n2/cluster/core/daemon, and sends MemberDowned(Member(n2, Down)) to n2/greeter
  3527. 33.606s  n2/greeter gets MemberDowned(Member(n2, Down)) from n2/cluster/core/publisher, and changes downed from false to true  SlowLeave.java:48
  It passes if step 2286 happens 1s later, together with the rest of the schedule.
