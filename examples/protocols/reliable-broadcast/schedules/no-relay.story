agreement violated by n1, n2, n3: n1.crashes is 1; n2 is [w3]; n3 is []
  5. 0.011s  n1 gets Say[word="w3"] from c1, sends Gossip[word=w3] to n2, and sends SendOn[word=w3, peer=1] to itself (line 71)  Broadcaster.java:70
  6. 0.011s  n1 crashes, so SendOn[word=w3, peer=1] from n1 to n1 is lost
  7. 0.012s  n2 gets Gossip[word=w3] from n1, and adds w3 to state                                    Broadcaster.java:42
  9. 1.000s  n1 restarts                                                                              Broadcaster.java:41
  It first goes wrong at step 7. Without no-relay, that step sends Gossip[word=w3] to n1 (lost on the way), sends SendOn[word=w3, peer=1] to itself.
  It passes if step 6 happens 1ms later.
