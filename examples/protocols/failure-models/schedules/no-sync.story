linearizability violated by n1: no order of the operations explains the answers: c1 Write[value="v8"] -> done [1-2], c1 Read[] -> nothing [3-4]
   3. 10.002s  n1 gets Write[value="v8"] from c1, and sends Query[start=1, number=1] to itself        MajorityRegister.java:160
   4. 10.002s  n1 gets Query[start=1, number=1], and sends Holding to itself                          MajorityRegister.java:160
   5. 10.002s  n1 gets Holding[start=1, number=1, counter=0, writer=, value=nothing], changes counter from 0 to 1, writer to n1, value from nothing to v8, sends Store[start=1, number=2, counter=1, writer=n1, value=v8] to itself (line 160), and writes 1 record without a sync  MajorityRegister.java:112
   6. 10.002s  n1 gets Store[start=1, number=2, counter=1, writer=n1, value=v8], and sends Stored[start=1, number=2] to itself  MajorityRegister.java:160
   7. 10.002s  n1 gets Stored[start=1, number=2], and answers c1 with done                            MajorityRegister.java:146
   8. 20.000s  n1 crashes, and loses 1 record that it had not synced
   9. 20.000s  n1 restarts, and changes counter from 1 to 0, writer from n1 to , value from v8 to nothing  MajorityRegister.java:54
  11. 20.001s  n1 gets Read[] from c1, and sends Query[start=2, number=1] to itself                   MajorityRegister.java:160
  12. 20.001s  n1 gets Query[start=2, number=1], and sends Holding to itself                          MajorityRegister.java:160
  13. 20.001s  n1 gets Holding[start=2, number=1, counter=0, writer=, value=nothing], and sends Store[start=2, number=2, counter=0, writer=, value=nothing] to itself  MajorityRegister.java:160
  14. 20.001s  n1 gets Store[start=2, number=2, counter=0, writer=, value=nothing], and sends Stored[start=2, number=2] to itself  MajorityRegister.java:160
  15. 20.001s  n1 gets Stored[start=2, number=2], and answers c1 with nothing                         MajorityRegister.java:146
  It first goes wrong at step 5. Without no-sync, that step changes counter from 0 to 1, writer to n1, value from nothing to v8, sends Store[start=1, number=2, counter=1, writer=n1, value=v8] to itself, writes 1 record with a sync.
  It passes if step 8 does not happen.
