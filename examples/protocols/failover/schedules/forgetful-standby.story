no-black-hole violated by ctl1, s1: ctl1.crashes is 1; s1 has port=1, dead=[1]
   2. 0.000s  ctl2 starts, ctl1 sets master to false, reads master = false (line 27), and sets generation to 0 (line 27)  Controller.java:26
   5. 0.002s  s1 gets Cut[port=1] from c1, adds 1 to dead, and sends Report[from=s1, number=1, dead=[1]] to ctl1, ctl2 (line 55)  Switch.java:53
   6. 0.002s  ctl2 gets Report[from=s1, number=1, dead=[1]] from s1, and reads master = false         Controller.java:69
   7. 0.003s  ctl1 crashes, ctl2 sends Terminated(ctl1) to ctl2, so Report[from=s1, number=1, dead=[1]] from s1 to ctl1 is lost
   8. 0.004s  ctl2 gets Terminated(ctl1) from ctl1, changes master from false to true, generation from 0 to 2, and reads master = false (line 59)  Controller.java:62
  10. 1.000s  ctl1 restarts                                                                           FailoverScenario.java:57
  It first goes wrong at step 8 (Controller.java:34). Without forgetful-standby, that step changes master from false to true, generation from 0 to 2, sends Forward[generation=2, port=2] to s1.
  It passes if step 7 happens 10ms later.
