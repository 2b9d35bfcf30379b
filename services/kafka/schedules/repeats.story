orders-processed-once violated: "o1" (orders-0, offset 1) was processed twice
   2641. 15.000s  c1 sends Produce[topic="orders", key="ann", value="o2"] to kafka
   2651. 15.006s  kafka answers c1 with KafkaRecord[topic="orders", partition=0, offset=1, key="ann", value="o1", headers={}], and answers c1 with KafkaRecord[topic="orders", partition=0, offset=2, key="ann", value="o2", headers={}]
   2654. 15.007s  n2 fetches "o1" (orders-0, offset 1), "o2" (orders-0, offset 2)
   2693. 15.207s  n2 has waited for 200ms in sleep, adds o1 to Invoices all, and waits in sleep (line 92)  KafkaScenarios.java:93
   2695. 15.300s  n1 crashes
   2696. 15.300s  n2 crashes
   2816. 16.000s  n1 restarts
   2817. 16.000s  n2 restarts
  10106. 59.312s  n2 is assigned orders-0 in a rebalance of the group billing
  10163. 59.319s  n2 fetches "o1" (orders-0, offset 1), "o2" (orders-0, offset 2)
  10164. 59.319s  n2 calls add on an ArrayList, and waits in sleep (line 92)                          KafkaScenarios.java:87
  10192. 59.519s  n2 has waited for 200ms in sleep, adds o1 to Invoices all, and waits in sleep (line 92)  KafkaScenarios.java:93
  It first goes wrong at step 10192. Without repeats, that step has no such effect.
  It passes if step 2696 happens 1s later.
