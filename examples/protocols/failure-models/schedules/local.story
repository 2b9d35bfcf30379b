linearizability violated by n1: no order of the operations explains the answers: c1 Write[value="v4"] -> done [1-2], c1 Read[] -> nothing [3-4]
  4. 0.004s  n2 gets Write[value="v4"] from c1, changes value from nothing to v4, sends Written[value=v4] to n1 (line 34), and answers c1 with done  LocalRegister.java:32
  6. 0.006s  n1 gets Read[] from c1, and answers c1 with nothing                                      LocalRegister.java:30
  It first goes wrong at step 4. Without local, that step sends Query[start=1, number=1] to n1, itself.
  It passes if c1 sends Read[] to n1 1ms later.
