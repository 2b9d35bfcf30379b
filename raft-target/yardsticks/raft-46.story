election-safety violated by n1, n2: n1 and n2 were both elected in term 2
   4. n1 gets its timer ElectionTimeout after 271ms, changes role from Follower to Candidate, term from 0 to 1, votedFor from none to n1, adds n1 to votes, sends RequestVote to n2, n3, and sets the timer ElectionTimeout to 281ms  Elections.java:72
   5. n1 gets its timer ElectionTimeout after 281ms, changes term from 1 to 2, and sends RequestVote to n2, n3  Elections.java:45
   6. n2 gets RequestVote{term=1 candidate=n1 lastLogIndex=0 lastLogTerm=0} from n1, changes term from 0 to 1, votedFor from none to n1, sends VoteReply{term=1 voter=n2 granted=true} to n1, and sets the timer ElectionTimeout to 247ms  Terms.java:34
   7. n2 gets its timer ElectionTimeout after 247ms, changes role from Follower to Candidate, term from 1 to 2, votedFor from n1 to n2, adds n2 to votes, and sends RequestVote to n1, n3  Elections.java:72
   8. n1 gets VoteReply{term=1 voter=n2 granted=true} from n2, changes role from Candidate to Leader, leader from none to n1, removes n1 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n2, n3  Replication.java:40
   9. n3 gets RequestVote{term=2 candidate=n2 lastLogIndex=0 lastLogTerm=0} from n2, changes term from 0 to 2, votedFor from none to n2, and sends VoteReply{term=2 voter=n3 granted=true} to n2  Terms.java:34
  10. n2 gets VoteReply{term=2 voter=n3 granted=true} from n3, changes role from Candidate to Leader, leader from none to n2, removes n2 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n1, n3  Replication.java:40
  It first goes wrong at step 8. Without raft-46, that step has no such effect.
  It passes if this happens before step 7: n2 gets RequestVote{term=2 candidate=n1 lastLogIndex=0 lastLogTerm=0} from n1 (Terms.java:34).
