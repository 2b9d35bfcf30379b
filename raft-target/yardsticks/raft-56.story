election-safety violated by n1, n3: n1 and n3 were both elected in term 1
   4. n1 gets its timer ElectionTimeout after 297ms, changes role from Follower to Candidate, term from 0 to 1, votedFor from none to n1, adds n1 to votes, and sends RequestVote to n2, n3  Elections.java:45
   5. n2 gets RequestVote{term=1 candidate=n1 lastLogIndex=0 lastLogTerm=0} from n1, changes term from 0 to 1, votedFor from none to n1, and sends VoteReply{term=1 voter=n2 granted=true} to n1  Terms.java:25
   6. n1 gets VoteReply{term=1 voter=n2 granted=true} from n2, changes role from Candidate to Leader, leader from none to n1, removes n1 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n2, n3  Replication.java:40
   7. n3 gets its timer ElectionTimeout after 217ms, changes role from Follower to Candidate, term from 0 to 1, votedFor from none to n3, adds n3 to votes, and sends RequestVote to n1, n2  Elections.java:45
   8. n2 gets AppendEntries{term=1 leader=n1 prevLogIndex=0 prevLogTerm=0 entries=[] leaderCommit=0} from n1, changes votedFor from n1 to none, leader from none to n1, and sends AppendEntriesReply to n1  Rules.java:49
   9. n2 gets RequestVote{term=1 candidate=n3 lastLogIndex=0 lastLogTerm=0} from n3, changes votedFor from none to n3, and sends VoteReply{term=1 voter=n2 granted=true} to n3  Elections.java:106
  10. n3 gets VoteReply{term=1 voter=n2 granted=true} from n2, changes role from Candidate to Leader, leader from none to n3, removes n3 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n1, n2  Replication.java:40
  It first goes wrong at step 8. Without raft-56, that step changes leader from none to n1, sends AppendEntriesReply to n1.
  It passes if this happens before step 8: n2 gets RequestVote{term=1 candidate=n3 lastLogIndex=0 lastLogTerm=0} from n3 (RaftActor.java:199).
