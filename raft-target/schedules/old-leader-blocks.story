convergence violated by n2: n2, leader of term 1, commits nothing of its term after faults have stopped: its commit index is 0, its log ends at 112
     7. n2 gets VoteReply{term=1 voter=n3 granted=true} from n3, changes role from Candidate to Leader, leader from none to n2, removes n2 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n1 (lost on the way), n3  Rules.java:44
     8. the link n1 -> n2 is cut for good
     9. the link n3 -> n2 is cut for good
    12. n3 gets AppendEntries{term=1 leader=n2 prevLogIndex=0 prevLogTerm=0 entries=[] leaderCommit=0} from n2, changes leader from none to n2, and sends AppendEntriesReply to n2 (lost on the way)  RaftState.java:68
    16. n2 gets append p2 from c0, adds 1:append p2 to log, and sends AppendEntries to n1, n3         Log.java:236
    17. n1 gets AppendEntries{term=1 leader=n2 prevLogIndex=0 prevLogTerm=0 entries=[1:append p2] leaderCommit=0} from n2, changes term from 0 to 1, leader from none to n2, adds 1:append p2 to log, reads element 0 of an array (Entries.java:52), and sends AppendEntriesReply to n2 (lost on the way)  Terms.java:25
    64. n2 gets append p11 from c0, adds 1:append p11 to log, and sends AppendEntries to n1, n3       Log.java:168
    67. n2 gets its timer ElectionTimeout after 213ms, and sets the timer ElectionTimeout to 188ms    RaftActor.java:209
   262. n3 gets AppendEntries{term=1 leader=n2 prevLogIndex=0 prevLogTerm=0 entries=[1:append p2, 1:append p5, 1:append p8, 1:append p11, 1:append p14, 1:append p17, 1:append p20, 1:append p23, 1:append p26, 1:append p29, 1:append p32, 1:append p35, 1:append p38, 1:append p41, 1:append p44, 1:append p47] leaderComm… from n2, adds 1:append p47 to log, reads element 0 of an array (Entries.java:52), and sends AppendEntriesReply to n2 (lost on the way)  Rules.java:139
  2148. n2 gets append p335 from c0, adds 1:append p335 to log, and sends AppendEntries to n1, n3     Log.java:168
  2152. n3 gets append p336 from c0, and answers c0 with NotLeader{leader=n2}                         RaftActor.java:124
  2154. n1 gets append p337 from c0, and answers c0 with NotLeader{leader=n2}                         RaftActor.java:124
  It first goes wrong at step 67 (Replication.java:223). Without old-leader-blocks, that step changes role from Leader to Follower, leader from n2 to none, progress from [1/0, 1/0, 1/0] to none.
  It passes if step 9 does not happen.
