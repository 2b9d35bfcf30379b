orders-all-published violated: "o8" was never published to orders
  2534. 5.000s  c1 sends POST /orders/o8 bob to shop1
  2561. 5.002s  shop1/sharding/replicator/$e gets WriteAck from shop2
  2571. 5.002s  shop1/sharding/Order/497 gets ShardingEnvelope(o8,Place[customer=bob, replyTo=shop1/ask]) from shop1/sharding/Order, starts the entity Order/o8, and sends Place[customer=bob, replyTo=shop1/ask] to shop1/sharding/Order/497/o8  CustomerOrder.java:36
  2638. 5.013s  task 2 of shop1/sharding/Order/497/o8 runs                                            OrderService.java:51
  2645. 5.013s  shop1 answers c1 with HttpReply[status=200, body="placed o8"]
  3361. 6.847s  db runs "insert into pekko_projection_offset_store ( … ) values ('publisher','placed','1','SEQ','FALSE',1767225606843)" for session 5 of shop1  ShopTransaction.java:26
  3364. 6.850s  db runs "COMMIT" for session 5 of shop1                                               ShopTransaction.java:31
  3488. 7.200s  shop1 crashes
  3697. 8.000s  shop1 restarts
  3704. 8.001s  billing1 is assigned orders-1 in a rebalance of the group billing
  3836. 8.354s  shop1 starts shop1, and logs "Starting up, Pekko version [1.1.5] .."                  OrderService.java:38
  3850. 8.355s  shop1 logs "Started up successfully"                                                  OrderService.java:38
  3856. 8.355s  shop1 runs again as a new process, sends Start to itself, starts task 2 (line 37), and starts shop1/db_housekeeper (line 40)  OrderPublisher.java:35
  It passes if step 3488 does not happen.
