no-progress violated by n2: c1 sent door6 to n2 and was not answered as promised, although no fault happened
     4.  0.000s  c1 sends door6 to n1
     5.  0.000s  c1 sends door4 to n1
   469.  2.144s  n2 sees n1 as Up, n2 as Joining
   577.  2.184s  the request to acquire lease cluster-shard-Door-2 arrives
   586.  2.185s  n1 starts the entity Door/door4, and sends door4 to n1/sharding/Door/2/door4
   588.  2.185s  n1/sharding/Door/2/door4 gets door4 from n1/sharding/Door/2, and answers c1 with door4 is open  Doors.java:18
   740.  2.938s  n2/cluster/core/daemon gets GossipEnvelope from n1
   755.  2.942s  n2 sees n2 as Up, n3 as Up
  2562. 20.002s  n2/sharding/Door gets door6 from c1
  2563. 20.002s  n1/sharding/DoorCoordinator/singleton/coordinator gets GetShardHome from n2
  2564. 20.003s  n2/sharding/Door gets ShardHome from n1, and sends door6 to n3
  2565. 20.004s  n3/sharding/Door gets door6 from n2
  The unanswered command is last seen in step 2565.
  It passes if c1 does not send door6.
