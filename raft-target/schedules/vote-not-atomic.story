election-safety violated by n3, n1: n3 and n1 were both elected in term 2
   6. n1 gets its timer ElectionTimeout after 174ms, changes term from 1 to 2, and sends RequestVote to n2, n3  Elections.java:45
   7. n3 gets its timer ElectionTimeout after 219ms, changes role from Follower to Candidate, term from 0 to 1, votedFor from none to n3, adds n3 to votes, sends RequestVote to n1, n2, and writes 1 record with a sync  Elections.java:72
   8. n3 gets its timer ElectionTimeout after 221ms, changes term from 1 to 2, sends RequestVote to n1, n2, and writes 2 records with a sync  Elections.java:45
   9. n2 gets RequestVote{term=2 candidate=n3 lastLogIndex=0 lastLogTerm=0} from n3, changes role from Candidate to Follower, term from 1 to 2, votedFor from n2 to n3, removes n2 from votes, sends VoteReply{term=2 voter=n2 granted=true} to n3, and writes 2 records with a sync  Terms.java:101
  10. n3 gets VoteReply{term=2 voter=n2 granted=true} from n2, changes role from Candidate to Leader, leader from none to n3, removes n3 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n1, n2  Replication.java:40
  11. n3 crashes
  12. n3 restarts, changes role from Leader to Follower, leader from n3 to none, progress from [1/0, 1/0, 1/0] to none, and sets the timer ElectionTimeout to 298ms  Recovered.java:13
  13. n3 gets its timer ElectionTimeout after 298ms, changes role from Follower to Candidate, term from 2 to 3, adds n3 to votes, and sends RequestVote to n1, n2  Elections.java:72
  15. n2 crashes after sync 1 while n2 gets VoteReply{term=3 voter=n3 granted=false} from n3, and writes 1 record with a sync  Elections.java:130
  16. n2 restarts, and changes votedFor from n3 to none                                               Recovered.java:13
  17. n2 gets RequestVote{term=2 candidate=n1 lastLogIndex=0 lastLogTerm=0} from n1, changes votedFor from none to n1, and sends VoteReply{term=2 voter=n2 granted=true} to n1  Elections.java:113
  18. n1 gets VoteReply{term=2 voter=n2 granted=true} from n2, changes role from Candidate to Leader, leader from none to n1, removes n1 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n2, n3  Replication.java:40
  It first goes wrong at step 8. Without vote-not-atomic, that step changes term from 1 to 2, sends RequestVote to n1, n2, writes 1 record with a sync.
  It passes if this happens before step 18: n1 gets AppendEntries{term=2 leader=n3 prevLogIndex=0 prevLogTerm=0 entries=[] leaderCommit=0} from n3 (Terms.java:101).
