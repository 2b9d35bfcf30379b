convergence violated by n1: no leader stays although a majority is connected; now it is n1, in term 46
     1. the link n1 -> n2 is cut for good
     2. the link n3 -> n2 is cut for good
    13. n3 gets its timer ElectionTimeout after 187ms, changes role from Follower to Candidate, term from 0 to 1, votedFor from none to n3, adds n3 to votes, sends RequestVote to n1, n2 (lost on the way), and sets the timer Retry to 50ms  Elections.java:72
  2141. n2 gets its timer ElectionTimeout after 245ms, changes term from 44 to 45, and sends RequestVote to n1, n3  Elections.java:45
  2165. n1 gets its timer ElectionTimeout after 153ms, changes role from Follower to Candidate, term from 45 to 46, votedFor from none to n1, adds n1 to votes, reads element 81 of an array (Log.java:102), and sends RequestVote to n2 (lost on the way), n3  Elections.java:72
  2166. n3 gets RequestVote{term=46 candidate=n1 lastLogIndex=82 lastLogTerm=44} from n1, changes term from 45 to 46, votedFor from none to n1, and sends VoteReply{term=46 voter=n3 granted=true} to n1  Elections.java:113
  2167. n1 gets VoteReply{term=46 voter=n3 granted=true} from n3, changes role from Candidate to Leader, leader from none to n1, removes n1 from votes, changes progress from none to [83/0, 83/0, 83/0], and sends AppendEntries to n2 (lost on the way), n3  Elections.java:146
  2168. n3 gets AppendEntries{term=46 leader=n1 prevLogIndex=82 prevLogTerm=44 entries=[] leaderCommit=82} from n1, changes leader from none to n1, and sends AppendEntriesReply to n1  RaftState.java:68
  2171. n2 gets append p344 from c0, and answers c0 with NotLeader{leader=none}                       RaftActor.java:124
  2173. n3 gets append p345 from c0, and answers c0 with NotLeader{leader=n1}                         RaftActor.java:124
  2175. n1 gets append p346 from c0, adds 46:append p346 to log, reads element 81 of an array (Log.java:121), and sends AppendEntries to n2 (lost on the way), n3  Replication.java:51
  2177. n1 gets AppendEntriesReply{term=46 follower=n3 success=true matchIndex=83} from n3, changes commitIndex from 82 to 83, lastApplied from 82 to 83, replaces 83/82 by 84/83 in progress, reads element 82 of an array (Log.java:121), and answers c0 with Committed{index=83}  WaitingClients.java:62
  It first goes wrong at step 13. Without no-prevote-livelock, that step changes role from Follower to PreCandidate, adds n3 to votes, sends RequestVote to n1, n2 (lost on the way).
  It passes if step 2 does not happen.
