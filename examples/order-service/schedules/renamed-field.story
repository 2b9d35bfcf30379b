orders-all-published violated: "o1" was never published to orders
   4716. 11.000s  kafka crashes
   4996. 12.009s  shop1/sharding/Order/490 gets ShardingEnvelope(o1,Place[customer=eve, replyTo=shop2/ask]) from shop1/sharding/Order, starts the entity Order/o1, and sends Place[customer=eve, replyTo=shop2/ask] to shop1/sharding/Order/490/o1  CustomerOrder.java:36
   5047. 12.011s  shop1/jdbc-journal/$a gets Desequenced from shop1/default-plugin-dispatcher-2, and sends Tagged(OrderPlaced[id=o1, customer=eve],Set(placed)) to shop1/sharding/Order/490/o1
   5061. 12.013s  shop2 answers c1 with HttpAnswer[status=200, body="placed o1"]
   5542. 14.000s  shop1 is upgraded to the new version
   5543. 14.000s  shop2 is upgraded to the new version
   5544. 14.000s  shop3 is upgraded to the new version
   5768. 14.005s  shop1/sharding/Order/490/o1 stops the entity Order/o1
   9562. 29.271s  shop1 runs again as a new process, sends Start to itself, starts task 6 (line 37), and starts shop1/db_housekeeper (line 40)  OrderPublisher.java:35
  15531. 50.000s  kafka restarts
  20434. 61.996s  shop1 has waited for 496ms, and produces null to orders-0
  21059. 63.608s  billing1 is assigned orders-0 in a rebalance of the group billing
  It first goes wrong at step 5047. Without renamed-field, that step sends Tagged(OrderPlaced[orderId=o1, customer=eve],Set(placed)) to shop1/sharding/Order/490/o1.
  It passes if step 5544 does not happen.
