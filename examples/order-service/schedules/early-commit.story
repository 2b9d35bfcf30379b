orders-all-processed violated: "o8" (orders-0, offset 0) was acknowledged, but never processed
   2570.   5.002s  shop1/sharding/Order/497 gets ShardingEnvelope(o8,Place[customer=bob, replyTo=shop1/ask]) from shop1/sharding/Order, starts the entity Order/o8, and sends Place[customer=bob, replyTo=shop1/ask] to shop1/sharding/Order/497/o8  CustomerOrder.java:36
   2644.   5.013s  shop1 answers c1 with HttpReply[status=200, body="placed o8"]
   3038.   6.000s  of the next requests and answers between billing1 and a database or service, number 5 is lost
   3481.   7.335s  shop1 has waited for 500ms, and produces "o8" to orders-0
   3486.   7.335s  shop1 gets the acknowledgement of kafka for "o8" (orders-0, offset 0)
   3774.   8.001s  billing1 is assigned orders-0 in a rebalance of the group billing
   3833.   8.043s  billing1 fetches "o8" (orders-0, offset 0)
   3837.   8.043s  billing1/kafka-consumer-1 gets Poll, and asks to commit offset 1 of orders-0 (after "o8")
   3862.   8.050s  billing1 has committed offset 1 of orders-0 (after "o8")
   3912.   8.111s  "sql insert into invoices" is lost on its way from billing1
   3918.   8.111s  billing1 logs "Restarting stream due to failure [1]: CompletionException: IllegalStateException: cannot bill order o8"
  46771. 125.015s  shop1/sharding/Order/497/o8 stops the entity Order/o8
  It first goes wrong at step 3774. Without early-commit, that step is assigned orders-1 in a rebalance of the group billing.
  It passes if step 3038 does not happen.
