uniform-agreement violated by n1, n2, n3: n1 is []; n2 is []; n3 is []; n1.crashes is 1; n2.crashes is 1; memory is [w1]
   5. 0.000s  n1 gets Say[word="w1"] from c1, sends Gossip[word=w1] to n2, and sends SendOn[word=w1, peer=1] to itself (line 71)  Broadcaster.java:70
   6. 0.000s  n1 crashes, so SendOn[word=w1, peer=1] from n1 to n1 is lost
   7. 0.001s  n2 gets Gossip[word=w1] from n1, adds w1 to state, sends Gossip[word=w1] to n1 (lost on the way) (line 70), and sends SendOn[word=w1, peer=1] to itself (line 71)  Broadcaster.java:42
   8. 0.001s  n2 crashes, so SendOn[word=w1, peer=1] from n2 to n2 is lost
  10. 1.000s  n1 restarts                                                                             BroadcastScenario.java:23
  11. 1.000s  n2 restarts, and removes w1 from state                                                  BroadcastScenario.java:23
  It first goes wrong at step 7. Without deliver-first, that step sends Gossip[word=w1] to n1 (lost on the way), sends SendOn[word=w1, peer=1] to itself.
  It passes if step 8 happens 1ms later.
