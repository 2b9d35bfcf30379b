linearizability violated by n1: no order of the operations explains the answers: c2 append w2 -> Committed{index=2} [1-2], c1 read -> Result{[w1]} [3-4]; 1 more answered
   4. n1 gets its timer ElectionTimeout after 289ms, changes role from Follower to Candidate, term from 0 to 1, votedFor from none to n1, adds n1 to votes, and sends RequestVote to n2, n3  Elections.java:45
   6. the clock of n1 is now 20 ms ahead
   7. n1 gets VoteReply{term=1 voter=n2 granted=true} from n2, changes role from Candidate to Leader, leader from none to n1, removes n1 from votes, changes progress from none to [1/0, 1/0, 1/0], and sends AppendEntries to n2, n3  Elections.java:146
   9. n1 gets append w1 from c1, adds 1:append w1 to log, and sends AppendEntries to n2, n3           Replication.java:51
  11. n2 gets AppendEntries{term=1 leader=n1 prevLogIndex=0 prevLogTerm=0 entries=[1:append w1] leaderCommit=0 round=1} from n1, adds 1:append w1 to log, sends AppendEntriesReply to n1, and sets the timer ElectionTimeout to 170ms  Log.java:179
  13. n1 gets AppendEntriesReply{term=1 follower=n2 success=true matchIndex=1 round=1} from n2, changes commitIndex from 0 to 1, lastApplied from 0 to 1, replaces 1/0 by 2/1 in progress, and answers c1 with Committed{index=1}  WaitingClients.java:51
  14. n2 gets its timer ElectionTimeout after 170ms, changes role from Follower to Candidate, term from 1 to 2, votedFor from n1 to n2, leader from n1 to none, adds n2 to votes, reads element 0 of an array (Log.java:102), and sends RequestVote to n1, n3  Elections.java:45
  17. c2 sends append w2 to n2
  22. n3 gets AppendEntries{term=2 leader=n2 prevLogIndex=0 prevLogTerm=0 entries=[1:append w1, 2:append w2] leaderCommit=0 round=1} from n2, adds 1:append w1, 2:append w2 to log, reads element 0 of an array (Entries.java:52), and sends AppendEntriesReply to n2  Log.java:179
  24. n2 gets AppendEntriesReply{term=2 follower=n3 success=true matchIndex=2 round=1} from n3, changes commitIndex from 0 to 2, lastApplied from 0 to 2, replaces 1/0 by 3/2 in progress, reads element 1 of an array (Log.java:121), and answers c2 with Committed{index=2}  WaitingClients.java:51
  25. the clock of n1 is now 20 ms behind
  27. n1 gets read from c1, and answers c1 with Result{[w1]}                                          WaitingClients.java:35
  It first goes wrong at step 27. Without lease-read-skew, that step sends AppendEntries to n2, n3.
  It passes if this happens before step 27: n1 gets RequestVote{term=2 candidate=n2 lastLogIndex=1 lastLogTerm=1} from n2 (Terms.java:101).
