leader-completeness violated by n1, n2: n1, leader of term 3, has 1:members=[n1, n2, n3] and lacks 2:members=[n2, n3, n4] at index 1, which n2 had committed in term 2
   9. n1 gets VoteReply{term=1 voter=n3 granted=true} from n3, changes role from Candidate to Leader, leader from none to n1, removes n1, n2 from votes, changes progress from none to [1/0, 1/0, 1/0, 1/0], and sends AppendEntries to n2, n3, n4  Replication.java:35
  11. n1 gets members n1 n2 n3 from c1, adds 1:members=[n1, n2, n3] to log, sends AppendEntries to n2, n3, and writes 1 record with a sync  Raft.java:122
  13. n3 gets AppendEntries{term=1 leader=n1 prevLogIndex=0 prevLogTerm=0 entries=[] leaderCommit=0} from n1, changes leader from none to n1, and sends AppendEntriesReply to n1  Rules.java:150
  18. c2 sends members n2 n3 n4 to n2
  24. n1 crashes, so RequestVote from n2 to n1 is lost, so AppendEntriesReply from n3 to n1 is lost
  25. n1 restarts, changes role from Leader to Follower, leader from n1 to none, progress from [1/0, 1/0, 1/0, 1/0] to none, and sets the timer ElectionTimeout to 273ms  Recovered.java:13
  26. n1 gets its timer ElectionTimeout after 273ms, changes role from Follower to Candidate, term from 1 to 2, adds n1 to votes, sends RequestVote to n2, n3, and sets the timer ElectionTimeout to 151ms  Elections.java:72
  27. n1 gets its timer ElectionTimeout after 151ms, changes term from 2 to 3, and sends RequestVote to n2, n3  Elections.java:45
  30. n3 gets RequestVote{term=3 candidate=n1 lastLogIndex=1 lastLogTerm=1} from n1, changes term from 2 to 3, votedFor from n2 to n1, and sends VoteReply{term=3 voter=n3 granted=true} to n1  Terms.java:25
  31. n1 gets AppendEntriesReply{term=2 follower=n3 success=false matchIndex=0} from n3               Replication.java:114
  32. n1 gets VoteReply{term=2 voter=n3 granted=false} from n3                                        Elections.java:130
  33. n1 gets VoteReply{term=3 voter=n3 granted=true} from n3, changes role from Candidate to Leader, leader from none to n1, adds 3:no-op to log, removes n1 from votes, and changes progress from none to [2/0, 2/0, 2/0, 2/0]  Replication.java:32
  It first goes wrong at step 11. Without single-server-change, that step adds 1:members=[n1, n2, n3, n4]->[n1, n2, n3] to log, sends AppendEntries to n2, n3, n4, writes 1 record with a sync.
  It passes if this happens before step 24: n1 gets AppendEntriesReply{term=1 follower=n3 success=true matchIndex=0} from n3 (RaftActor.java:199).
