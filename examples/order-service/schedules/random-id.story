orders-processed-once violated: "o8" (orders-0, offset 0) was processed twice
  2571.  5.002s  shop1/sharding/Order/497 gets ShardingEnvelope(o8,Place[customer=bob, replyTo=shop1/ask]) from shop1/sharding/Order, starts the entity Order/o8, and sends Place[customer=bob, replyTo=shop1/ask] to shop1/sharding/Order/497/o8  CustomerOrder.java:36
  2645.  5.013s  shop1 answers c1 with HttpReply[status=200, body="placed o8"]
  3483.  7.335s  shop1 has waited for 500ms, and produces "o8" to orders-0
  3488.  7.335s  shop1 gets the acknowledgement of kafka for "o8" (orders-0, offset 0)
  3855.  8.057s  billing2 fetches "o8" (orders-0, offset 0)
  3878.  8.067s  db runs "INSERT INTO invoices VALUES ('d9e054f3-c0c0-4dfa-97dd-dac051bf9c08', 'o8', 'bob') ON CONFLICT DO NOTHING" for session 1 of billing2  Billing.java:71
  3882.  8.069s  db adds o8 to the processed records, and runs "COMMIT" for session 1 of billing2     ShopTransaction.java:31
  4180.  9.000s  network partition: shop1, billing2, shop2, shop3 / billing1, kafka, db
  5000. 11.506s  billing2/kafka-consumer-1 gets its timer PollTask after 59ms, and asks to commit offset 1 of orders-0 (after "o8")
  7763. 20.068s  billing1 is assigned orders-0, orders-1 in a rebalance of the group billing
  7937. 20.610s  billing1 fetches "o8" (orders-0, offset 0)
  7966. 20.627s  db adds o8 to the processed records, and runs "COMMIT" for session 1 of billing1     ShopTransaction.java:31
  It first goes wrong at step 3878. Without random-id, that step runs "INSERT INTO invoices VALUES ('invoice-o8', 'o8', 'bob') ON CONFLICT DO NOTHING" for session 1 of billing2.
  It passes if step 4180 happens 10s later.
