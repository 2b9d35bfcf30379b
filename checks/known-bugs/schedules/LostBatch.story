no-record-skipped violated: BilledOffsets has next={0=5, 1=8}, gaps=[offsets 4 to 6 of partition 1]
   197.  0.767s  n1 is asked to shut down
  1466.  5.294s  n2 is assigned orders-0, orders-1 in a rebalance of the group billing
  2054.  8.350s  n2 adds 1=1 to BilledOffsets next, calls getOrDefault(1) on a TreeMap (line 31), and waits in sleep  LostBatch.java:50
  2136.  8.534s  n2 is assigned orders-0 in a rebalance of the group billing
  2358.  9.615s  n1 is asked to shut down
  2679. 11.350s  n2 replaces 1=1 by 1=2 in BilledOffsets next, calls getOrDefault(1) on a TreeMap (line 31), and waits in sleep  LostBatch.java:50
  2801. 11.833s  n2 is assigned orders-0, orders-1 in a rebalance of the group billing
  3274. 14.542s  n1 calls getOrDefault(1) on a TreeMap (line 31), calls merge(1) on a TreeMap, and waits in sleep (line 50)  LostBatch.java:35
  4413. 20.890s  n2 calls getOrDefault(1) on a TreeMap (line 31), and calls merge(1) on a TreeMap     LostBatch.java:35
  4418. 20.890s  n2/kafka-consumer-1 gets Poll, and asks to commit offset 4 of orders-1 (after "o7")
  4854. 23.352s  n2 replaces 0=4 by 0=5 in BilledOffsets next, and calls getOrDefault(0) on a TreeMap (line 31)  LostBatch.java:50
  4969. 23.888s  n2 learns that its group rebalances
  4970. 23.890s  n2 replaces 1=4 by 1=8 in BilledOffsets next, adds offsets 4 to 6 of partition 1 to BilledOffsets gaps, calls getOrDefault(1) on a TreeMap (line 31), and waits in sleep (line 50)  LostBatch.java:33
  It passes if step 2358 happens 10s later.
