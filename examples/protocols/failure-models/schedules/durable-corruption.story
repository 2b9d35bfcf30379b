linearizability violated by n4: no order of the operations explains the answers: c1 Read[] -> w1 [1-2]; 1 more answered
  13. 0.002s  n3 gets Query[start=1, number=1] from n2, and sends Holding to n2                       MajorityRegister.java:160
  14. 0.002s  n2 gets Holding[start=1, number=1, counter=0, writer=, value=nothing] from n3, changes counter from 0 to 1, writer to n2, value from nothing to v1, and sends Store[start=1, number=2, counter=1, writer=n2, value=v1] to n1, itself, n3, n4 (line 160)  MajorityRegister.java:112
  20. 0.003s  Store[start=1, number=2, counter=1, writer=n2, value=v1] from n2 to n3 is corrupted, variant 5
  23. 0.003s  n4 gets Read[] from c1, and sends Query[start=1, number=1] to n1, n2, n3, itself        MajorityRegister.java:160
  26. 0.004s  n4 gets Store[start=1, number=2, counter=1, writer=n2, value=v1] from n2, changes counter from 0 to 1, writer to n2, value from nothing to v1, and sends Stored[start=1, number=2] to n2 (line 160)  MajorityRegister.java:155
  31. 0.004s  n3 gets Query[start=1, number=1] from n4, and sends Holding[start=1, number=1, counter=2, writer=n2, value=v1] to n4  MajorityRegister.java:160
  34. 0.005s  Holding[start=1, number=1, counter=2, writer=n2, value=v1] from n3 to n4 is corrupted, variant 8
  35. 0.005s  n4 gets Holding[start=1, number=1, counter=2, writer=n2, value=w1] from n3, and sends Store[start=1, number=2, counter=2, writer=n2, value=w1] to n1, n2, n3, itself  MajorityRegister.java:160
  36. 0.005s  n4 gets Store[start=1, number=2, counter=2, writer=n2, value=w1], changes counter from 1 to 2, value from v1 to w1, and sends Stored[start=1, number=2] to itself (line 160)  MajorityRegister.java:155
  38. 0.005s  n2 gets Stored[start=1, number=2] from n3, and answers c1 with done                     MajorityRegister.java:120
  42. 0.006s  n4 gets Stored[start=1, number=2] from n1                                               MajorityRegister.java:147
  44. 0.006s  n3 gets Store[start=1, number=2, counter=2, writer=n2, value=w1] from n4, and sends Stored[start=1, number=2] to n4  MajorityRegister.java:160
  45. 0.006s  n4 gets Stored[start=1, number=2] from n3, and answers c1 with w1                       MajorityRegister.java:120
  It passes if step 34 does not happen.
