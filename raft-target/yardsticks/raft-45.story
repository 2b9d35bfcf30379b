election-safety violated by n1, n3: n1 and n3 were both elected in term 1
   5. n1 gets its timer ElectionTimeout after 295ms, changes role from Follower to Candidate, term from 0 to 1, votedFor from none to n1, votes from 0 to 1, sends RequestVote to n2, n3, n4, and sets the timer Retry to 50ms  Elections.java:45
   6. n1 gets its timer Retry after 50ms, and sends RequestVote to n2, n3, n4                         RaftActor.java:199
   7. n2 gets RequestVote{term=1 candidate=n1 lastLogIndex=0 lastLogTerm=0} from n1, changes term from 0 to 1, votedFor from none to n1, and sends VoteReply{term=1 voter=n2 granted=true} to n1  Terms.java:99
   8. n2 gets RequestVote{term=1 candidate=n1 lastLogIndex=0 lastLogTerm=0} from n1, and sends VoteReply{term=1 voter=n2 granted=true} to n1  RaftActor.java:199
   9. n3 gets its timer ElectionTimeout after 245ms, changes role from Follower to Candidate, term from 0 to 1, votedFor from none to n3, votes from 0 to 1, sends RequestVote to n1, n2, n4, and sets the timer Retry to 50ms  Elections.java:45
  10. n3 gets its timer Retry after 50ms, and sends RequestVote to n1, n2, n4                         RaftActor.java:199
  11. n4 gets RequestVote{term=1 candidate=n3 lastLogIndex=0 lastLogTerm=0} from n3, changes term from 0 to 1, votedFor from none to n3, and sends VoteReply{term=1 voter=n4 granted=true} to n3  Terms.java:99
  12. n4 gets RequestVote{term=1 candidate=n3 lastLogIndex=0 lastLogTerm=0} from n3, and sends VoteReply{term=1 voter=n4 granted=true} to n3  RaftActor.java:199
  13. n1 gets VoteReply{term=1 voter=n2 granted=true} from n2, and changes votes from 1 to 2          Elections.java:146
  14. n1 gets VoteReply{term=1 voter=n2 granted=true} from n2, changes role from Candidate to Leader, leader from none to n1, votes from 2 to 0, progress from none to [1/0, 1/0, 1/0, 1/0], and sends AppendEntries to n2, n3, n4  Replication.java:40
  15. n3 gets VoteReply{term=1 voter=n4 granted=true} from n4, and changes votes from 1 to 2          Elections.java:146
  16. n3 gets VoteReply{term=1 voter=n4 granted=true} from n4, changes role from Candidate to Leader, leader from none to n3, votes from 2 to 0, progress from none to [1/0, 1/0, 1/0, 1/0], and sends AppendEntries to n1, n2, n4  Replication.java:40
  It first goes wrong at step 14. Without raft-45, that step has no such effect.
  It passes if this happens before step 11: n4 gets RequestVote{term=1 candidate=n1 lastLogIndex=0 lastLogTerm=0} from n1 (Terms.java:25).
