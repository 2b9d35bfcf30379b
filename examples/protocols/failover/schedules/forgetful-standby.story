no-black-hole violated by ctl1, s1: ctl1.crashes is 1; s1 has port=1, dead=[1]
   2. 0.000s  ctl2 starts, sets master to false, and sets generation to 0 (line 27)                   Controller.java:26
   5. 0.002s  s1 gets Cut[port=1] from c1, adds 1 to dead, and sends Report[from=s1, number=1, dead=[1]] to ctl1, ctl2 (line 55)  Switch.java:53
   6. 0.002s  ctl2 gets Report[from=s1, number=1, dead=[1]] from s1                                   ForgetfulController.java:13
   7. 0.003s  ctl1 crashes, sends Terminated(ctl1) to ctl2, so Report[from=s1, number=1, dead=[1]] from s1 to ctl1 is lost
   8. 0.004s  ctl2 gets Terminated(ctl1) from ctl1, and changes master from false to true, generation from 0 to 2  Controller.java:62
  10. 1.000s  ctl1 restarts                                                                           Controller.java:26
  It first goes wrong at step 8. Without forgetful-standby, that step changes master from false to true, generation from 0 to 2, sends Forward[generation=2, port=2] to s1.
  It passes if step 7 happens 10ms later.
