orders-all-published violated: "o1" was never published to orders
   5208.  12.009s  shop1/sharding/Order/490 gets ShardingEnvelope(o1,Place[customer=eve, replyTo=shop2/ask]) from shop1/sharding/Order, starts the entity Order/o1, and sends Place[customer=eve, replyTo=shop2/ask] to shop1/sharding/Order/490/o1  CustomerOrder.java:36
   5247.  12.011s  db runs "insert into event_journal (…) values ('FALSE','Order|o1',1,'54108b00-1885-479b-b462-af15fc38222d',1767225612009,'','{"id":"o1","customer":"eve"}',31,'dev.heddle…" for session 4 of shop1, which returns (1)
   5277.  12.014s  shop2 answers c1 with HttpReply[status=200, body="placed o1"]
   5763.  14.000s  shop2 is upgraded to the new version
   5764.  14.000s  shop3 is upgraded to the new version
   5988.  14.005s  shop1/sharding/Order/490/o1 stops the entity Order/o1
  16104.  50.000s  kafka restarts
  21074.  61.997s  shop1 has waited for 497ms, and produces null to orders-0
  21080.  61.999s  shop1 gets the acknowledgement of kafka for "null" (orders-0, offset 0)
  21088.  61.999s  billing2 fetches "null" (orders-0, offset 0)
  85309. 226.960s  billing2 is assigned orders-0 in a rebalance of the group billing
  86427. 229.940s  billing2 is assigned orders-0 in a rebalance of the group billing
  It first goes wrong at step 5247. Without renamed-field, that step runs "insert into event_journal (…) values ('FALSE','Order|o1',1,'54108b00-1885-479b-b462-af15fc38222d',1767225612009,'','{"orderId":"o1","customer":"eve"}',31,'dev.h…" for session 4 of shop1, which returns (1).
  It passes if step 5764 does not happen.
