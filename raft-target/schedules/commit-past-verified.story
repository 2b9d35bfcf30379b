state-machine-safety violated by n2, n1: n2 committed 2:append w6 at index 1, n1 committed 1:append w1 there
   6. n1 gets VoteReply{term=1 voter=n2 granted=true} from n2, changes role from Candidate to Leader, leader from none to n1, removes n1 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n2, n3  Elections.java:146
   9. n1 gets append w1 from c2, adds 1:append w1 to log, and sends AppendEntries to n2, n3           Replication.java:51
  10. n2 gets its timer ElectionTimeout after 175ms, changes role from Follower to Candidate, term from 1 to 2, votedFor from n1 to n2, adds n2 to votes, and sends RequestVote to n1, n3  Elections.java:45
  11. n3 gets RequestVote{term=2 candidate=n2 lastLogIndex=0 lastLogTerm=0} from n2, changes term from 0 to 2, votedFor from none to n2, and sends VoteReply{term=2 voter=n3 granted=true} to n2  Terms.java:34
  12. n2 gets VoteReply{term=2 voter=n3 granted=true} from n3, changes role from Candidate to Leader, leader from none to n2, removes n2 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n1, n3  Elections.java:146
  14. n2 gets AppendEntriesReply{term=2 follower=n3 success=true matchIndex=0} from n3                Replication.java:240
  15. n2 gets append w6 from c2, adds 2:append w6 to log, and sends AppendEntries to n1, n3           Replication.java:51
  16. n3 gets AppendEntries{term=2 leader=n2 prevLogIndex=0 prevLogTerm=0 entries=[2:append w6] leaderCommit=0} from n2, adds 2:append w6 to log, and sends AppendEntriesReply to n2  Log.java:179
  17. the connection from n2 to n1 is reset, so RequestVote from n2 to n1 is lost, so AppendEntries from n2 to n1 is lost
  18. n2 gets AppendEntriesReply{term=2 follower=n3 success=true matchIndex=1} from n3, changes commitIndex from 0 to 1, lastApplied from 0 to 1, replaces 1/0 by 2/1 in progress, and answers c2 with Committed{index=1}  Replication.java:256
  19. n2 gets its timer Heartbeat after 50ms, and sends AppendEntries to n1, n3                       RaftActor.java:199
  20. n1 gets AppendEntries{term=2 leader=n2 prevLogIndex=0 prevLogTerm=0 entries=[] leaderCommit=1} from n2, changes role from Leader to Follower, term from 1 to 2, votedFor from n1 to none, leader from n1 to n2, commitIndex from 0 to 1, changes lastApplied from 0 to 1, progress from [1/0, 1/0, 1/0] to none, sends AppendEntriesReply to n2, and answers c2 with Committed{index=1}  Terms.java:101
  It first goes wrong at step 20. Without commit-past-verified, that step changes role from Leader to Follower, term from 1 to 2, votedFor from n1 to none, leader from n1 to n2, progress from [1/0, 1/0, 1/0] to none, sends AppendEntriesReply to n2.
  It passes if this happens before step 12: n2 gets append w6 from c2 (RaftActor.java:124).
