convergence violated by n2: n2, leader of term 1, commits nothing of its term after faults have stopped: its commit index is 0, its log ends at 112
     4. n3 gets RequestVote{term=1 candidate=n2 lastLogIndex=0 lastLogTerm=0 purpose=pre-vote} from n2, and sends VoteReply{term=1 voter=n3 granted=true purpose=pre-vote} to n2  RaftActor.java:199
     5. n2 gets VoteReply{term=1 voter=n3 granted=true purpose=pre-vote} from n3, changes role from PreCandidate to Candidate, term from 0 to 1, votedFor from none to n2, and sends RequestVote to n1 (lost on the way), n3  Elections.java:127
     6. n3 gets RequestVote{term=1 candidate=n2 lastLogIndex=0 lastLogTerm=0} from n2, changes term from 0 to 1, votedFor from none to n2, and sends VoteReply{term=1 voter=n3 granted=true} to n2  Elections.java:106
     7. n2 gets VoteReply{term=1 voter=n3 granted=true} from n3, changes role from Candidate to Leader, leader from none to n2, removes n2 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n1 (lost on the way), n3  Elections.java:163
     8. the link n1 -> n2 is cut for good
     9. the link n3 -> n2 is cut for good
    12. n3 gets AppendEntries{term=1 leader=n2 prevLogIndex=0 prevLogTerm=0 entries=[] leaderCommit=0} from n2, changes leader from none to n2, and sends AppendEntriesReply to n2 (lost on the way)  RaftState.java:68
    16. n2 gets append p2 from c0, adds 1:append p2 to log, and sends AppendEntries to n1, n3         Log.java:236
    17. n1 gets AppendEntries{term=1 leader=n2 prevLogIndex=0 prevLogTerm=0 entries=[1:append p2] leaderCommit=0} from n2, changes term from 0 to 1, leader from none to n2, adds 1:append p2 to log, reads element 0 of an array (Entries.java:52), and sends AppendEntriesReply to n2 (lost on the way)  RaftState.java:62
    67. n2 gets its timer ElectionTimeout after 213ms, and sets the timer ElectionTimeout to 188ms    RaftActor.java:209
  2152. n3 gets append p336 from c0, and answers c0 with NotLeader{leader=n2}                         RaftActor.java:124
  2154. n1 gets append p337 from c0, and answers c0 with NotLeader{leader=n2}                         RaftActor.java:124
  It first goes wrong at step 67. Without old-leader-blocks, that step changes role from Leader to Follower, leader from n2 to none, progress from [1/0, 1/0, 1/0] to none.
  It passes if step 9 does not happen.
