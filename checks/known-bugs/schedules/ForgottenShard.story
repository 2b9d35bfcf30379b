one-entity violated by n2, n3: n2 and n3 both run the entity Door/door20
   895.  2.972s  n2/sharding/Door/12/door20 gets door20 from n2/sharding/Door/12, and answers c1 with door20 is open  Doors.java:18
   910.  3.000s  n3 crashes
   911.  3.000s  n1 crashes
   912.  3.000s  n3 restarts
   913.  3.000s  n1 restarts
  1043.  3.334s  n1 runs again as a new process                                                       Doors.java:32
  2347. 15.097s  n2 sees n1 as Up, n3 as Up
  2389. 15.098s  n3 sees n1 as Up, n3 as Up
  2455. 15.216s  n2 starts the entity Door/door5, and sends door5 to n2/sharding/Door/19/door5
  2458. 15.217s  n1 gets door5 is open from n2, and answers c1 with door5 is open
  3090. 20.000s  c1 sends door20 to n3
  3102. 20.003s  n3/sharding/Door gets HostShard from n2
  3106. 20.003s  n3 starts the entity Door/door20, and sends door20 to n3/sharding/Door/12/door20
  It passes if step 911 happens 10s later, together with the rest of the schedule.
