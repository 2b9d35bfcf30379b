orders-all-published violated: "o8" was never published to orders
  2385. 5.000s  c1 sends POST /orders/o8 bob to shop1
  2411. 5.002s  shop1/sharding/replicator/$e gets WriteAck from shop2
  2421. 5.002s  shop1/sharding/Order/497 gets ShardingEnvelope(o8,Place[customer=bob, replyTo=shop1/ask]) from shop1/sharding/Order, starts the entity Order/o8, and sends Place[customer=bob, replyTo=shop1/ask] to shop1/sharding/Order/497/o8  CustomerOrder.java:36
  2495. 5.037s  task 2 of shop1/sharding/Order/497/o8 runs                                            OrderService.java:51
  2501. 5.037s  shop1 answers c1 with HttpAnswer[status=200, body="placed o8"]
  3172. 6.849s  shop1 runs "update pekko_projection_offset_store" with (1, SEQ, 1767225606845, publisher, placed)  ShopTransaction.java:26
  3178. 6.857s  shop1 runs "insert into pekko_projection_offset_store" with (publisher, placed, 1, SEQ, 1767225606845)  ShopTransaction.java:26
  3300. 7.200s  shop1 crashes
  3503. 8.000s  shop1 restarts
  3509. 8.001s  billing1 is assigned orders-1 in a rebalance of the group billing
  3640. 8.354s  shop1 starts shop1, and logs "Starting up, Pekko version [1.1.5] .."                  OrderService.java:38
  3654. 8.355s  shop1 logs "Started up successfully"                                                  OrderService.java:38
  3660. 8.355s  shop1 runs again as a new process, sends Start to itself, starts task 2 (line 37), and starts shop1/db_housekeeper (line 40)  OrderPublisher.java:35
  It passes if step 3300 does not happen.
