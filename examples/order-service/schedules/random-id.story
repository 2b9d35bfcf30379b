orders-processed-once violated: "o8" (orders-0, offset 0) was processed twice
  2562.  5.002s  shop1/sharding/Order/497 gets ShardingEnvelope(o8,Place[customer=bob, replyTo=shop1/ask]) from shop1/sharding/Order, starts the entity Order/o8, and sends Place[customer=bob, replyTo=shop1/ask] to shop1/sharding/Order/497/o8  CustomerOrder.java:36
  2636.  5.013s  shop1 answers c1 with HttpAnswer[status=200, body="placed o8"]
  3473.  7.333s  shop1 has waited for 500ms, and produces "o8" to orders-0
  3478.  7.334s  shop1 gets the acknowledgement of kafka for "o8" (orders-0, offset 0)
  3823.  8.042s  billing1 fetches "o8" (orders-0, offset 0)
  3859.  8.056s  db runs "INSERT INTO invoices VALUES ('9b3eff44-8586-4212-aec7-695f46cff8f6', 'o8', 'bob') ON CONFLICT DO NOTHING" for session 1 of billing1  Billing.java:71
  3872.  8.059s  db adds o8 to the processed records, and runs "COMMIT" for session 1 of billing1     ShopTransaction.java:31
  4171.  9.000s  network partition: shop1, billing1, shop2, shop3 / billing2, kafka, db
  4943. 11.398s  billing1/kafka-consumer-1 gets its timer PollTask after 59ms, and asks to commit offset 1 of orders-0 (after "o8")
  7758. 20.082s  billing2 is assigned orders-0, orders-1 in a rebalance of the group billing
  7928. 20.627s  billing2 fetches "o8" (orders-0, offset 0)
  7959. 20.638s  db adds o8 to the processed records, and runs "COMMIT" for session 1 of billing2     ShopTransaction.java:31
  It first goes wrong at step 3859. Without random-id, that step runs "INSERT INTO invoices VALUES ('invoice-o8', 'o8', 'bob') ON CONFLICT DO NOTHING" for session 1 of billing1.
  It passes if step 4171 happens 10s later.
