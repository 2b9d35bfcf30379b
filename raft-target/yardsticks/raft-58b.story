log-matching violated by n2, n1: the logs of n2 and n1 both have an entry of term 1 at index 1, but at index 1 n2 has 1:append w1 and n1 has 1:append w12
   4. n2 gets RequestVote{term=1 candidate=n1 lastLogIndex=0 lastLogTerm=0} from n1, changes term from 0 to 1, votedFor from none to n1, sends VoteReply{term=1 voter=n2 granted=true} to n1, and sets the timer ElectionTimeout to 263ms  Elections.java:113
   5. n2 gets its timer ElectionTimeout after 263ms, changes role from Follower to Candidate, term from 1 to 2, votedFor from n1 to n2, adds n2 to votes, and sends RequestVote to n1  Elections.java:45
   8. n1 gets append w12 from c1, adds 1:append w12 to log, and sends AppendEntries to n2             Replication.java:51
  10. n1 gets append w1 from c1, adds 1:append w1 to log, and sends AppendEntries to n2               Replication.java:51
  11. n1 gets RequestVote{term=2 candidate=n2 lastLogIndex=0 lastLogTerm=0} from n2, changes role from Leader to Follower, term from 1 to 2, votedFor from n1 to none, leader from n1 to none, progress from [1/0, 1/0] to none, reads element 1 of an array (Log.java:102), sends VoteReply{term=2 voter=n1 granted=false} to n2, and sets the timer ElectionTimeout to 238ms  Terms.java:103
  12. the connection from n1 to n2 is reset, so AppendEntries from n1 to n2 is lost
  13. n1 gets its timer ElectionTimeout after 238ms, changes role from Follower to Candidate, term from 2 to 3, votedFor from none to n1, adds n1 to votes, reads element 1 of an array (Log.java:102), and sends RequestVote to n2  Elections.java:45
  14. n2 gets RequestVote{term=3 candidate=n1 lastLogIndex=2 lastLogTerm=1} from n1, changes role from Candidate to Follower, term from 2 to 3, votedFor from n2 to n1, removes n2 from votes, and sends VoteReply{term=3 voter=n2 granted=true} to n1  Terms.java:101
  15. n1 gets VoteReply{term=3 voter=n2 granted=true} from n2, changes role from Candidate to Leader, leader from none to n1, removes n1 from votes, changes progress from none to [3/0, 3/0], and sends AppendEntries to n2  Elections.java:146
  16. n2 gets AppendEntries{term=3 leader=n1 prevLogIndex=2 prevLogTerm=1 entries=[] leaderCommit=0} from n1, changes leader from none to n1, and sends AppendEntriesReply to n1  FollowerReplication.java:29
  17. n1 gets AppendEntriesReply{term=3 follower=n2 success=false matchIndex=0} from n2, replaces 3/0 by 2/0 in progress, reads element 0 of an array (Log.java:121), and sends AppendEntries to n2  Replication.java:117
  18. n2 gets AppendEntries{term=3 leader=n1 prevLogIndex=1 prevLogTerm=1 entries=[1:append w1] leaderCommit=0} from n1, adds 1:append w1 to log, reads element 1 of an array (Entries.java:52), and sends AppendEntriesReply to n1  Rules.java:131
  It first goes wrong at step 18. Without raft-58b, that step sends AppendEntriesReply to n1.
  It passes if this happens before step 10: n1 gets RequestVote{term=2 candidate=n2 lastLogIndex=0 lastLogTerm=0} from n2 (Terms.java:103).
