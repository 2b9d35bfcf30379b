linearizability violated by n1: no order of the operations explains the answers: c1 Write[value="v27"] -> done [1-2], c1 Read[] -> nothing [3-4]
   3. 0.001s  n1 gets Write[value="v27"] from c1, and sends Query[start=1, number=1] to itself        MajorityRegister.java:160
   4. 0.001s  n1 gets Query[start=1, number=1], and sends Holding to itself                           MajorityRegister.java:160
   5. 0.001s  n1 gets Holding[start=1, number=1, counter=0, writer=, value=nothing], changes counter from 0 to 1, writer to n1, value from nothing to v27, and sends Store[start=1, number=2, counter=1, writer=n1, value=v27] to itself (line 160)  MajorityRegister.java:112
   6. 0.001s  n1 gets Store[start=1, number=2, counter=1, writer=n1, value=v27], and sends Stored[start=1, number=2] to itself  MajorityRegister.java:160
   7. 0.001s  n1 gets Stored[start=1, number=2], and answers c1 with done                             MajorityRegister.java:146
   8. 5.000s  n1 crashes
   9. 5.000s  n1 restarts, and changes counter from 1 to 0, writer from n1 to , value from v27 to nothing  RegisterScenario.java:52
  11. 5.001s  n1 gets Read[] from c1, and sends Query[start=1, number=1] to itself                    MajorityRegister.java:160
  12. 5.001s  n1 gets Query[start=1, number=1], and sends Holding to itself                           MajorityRegister.java:160
  13. 5.001s  n1 gets Holding[start=1, number=1, counter=0, writer=, value=nothing], and sends Store[start=1, number=2, counter=0, writer=, value=nothing] to itself  MajorityRegister.java:160
  14. 5.001s  n1 gets Store[start=1, number=2, counter=0, writer=, value=nothing], and sends Stored[start=1, number=2] to itself  MajorityRegister.java:160
  15. 5.001s  n1 gets Stored[start=1, number=2], and answers c1 with nothing                          MajorityRegister.java:146
  It passes if step 8 does not happen.
