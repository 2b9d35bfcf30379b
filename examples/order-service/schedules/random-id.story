orders-processed-once violated: "o8" (orders-0, offset 0) was processed twice
  2421.  5.002s  shop1/sharding/Order/497 gets ShardingEnvelope(o8,Place[customer=bob, replyTo=shop1/ask]) from shop1/sharding/Order, starts the entity Order/o8, and sends Place[customer=bob, replyTo=shop1/ask] to shop1/sharding/Order/497/o8  CustomerOrder.java:36
  2501.  5.037s  shop1 answers c1 with HttpAnswer[status=200, body="placed o8"]
  3316.  7.347s  shop1 has waited for 500ms, and produces "o8" to orders-0
  3321.  7.347s  shop1 gets the acknowledgement of kafka for "o8" (orders-0, offset 0)
  3579.  8.001s  billing1 is assigned orders-1 in a rebalance of the group billing
  3666.  8.058s  billing2 runs "insert into invoices" with (d9e054f3-c0c0-4dfa-97dd-dac051bf9c08, o8, bob)  Billing.java:71
  3670.  8.058s  billing2 adds o8 to the processed records, and runs "commit"                         ShopTransaction.java:31
  3957.  9.000s  network partition: shop1, billing2, shop2, shop3 / billing1, kafka
  4827. 11.526s  billing2/kafka-consumer-1 gets its timer PollTask after 59ms, and asks to commit offset 1 of orders-0 (after "o8")
  7798. 20.018s  billing1 is assigned orders-0, orders-1 in a rebalance of the group billing
  7867. 20.129s  billing1 fetches "o8" (orders-0, offset 0)
  7876. 20.130s  billing1 adds o8 to the processed records, runs "commit", and waits in commit        ShopTransaction.java:31
  It first goes wrong at step 3666. Without random-id, that step runs "insert into invoices" with (invoice-o8, o8, bob).
  It passes if step 3957 happens 10s later.
