orders-all-processed violated: "o2" (orders-0, offset 1) was acknowledged, but never processed
    440.   0.924s  of the next requests and answers between billing2 and a database or service, number 6 is lost
   2611.   4.725s  shop3/sharding/Order/491 gets ShardingEnvelope(o2,Place[customer=bob, replyTo=shop2/ask]) from shop3/sharding/Order, starts the entity Order/o2, and sends Place[customer=bob, replyTo=shop2/ask] to shop3/sharding/Order/491/o2  CustomerOrder.java:36
   2690.   4.756s  shop2 answers c2 with HttpAnswer[status=200, body="placed o2"]
   3514.   6.682s  shop1 has waited for 500ms, and produces "o2" to orders-0
   3519.   6.684s  shop1 gets the acknowledgement of kafka for "o2" (orders-0, offset 1)
   3842.   7.475s  billing2 is assigned orders-0 in a rebalance of the group billing
   3888.   7.536s  billing2 fetches "o1" (orders-0, offset 0), "o2" (orders-0, offset 1)
   3944.   7.588s  billing2/kafka-consumer-1 gets Poll, and asks to commit offset 2 of orders-0 (after "o2")
   3969.   7.595s  billing2 has committed offset 2 of orders-0 (after "o2")
   3990.   7.655s  "result of insert into invoices" fails on its way
   3992.   7.656s  billing2 logs "Restarting stream due to failure [1]: CompletionException: IllegalStateException: cannot bill order o2"
   5015.  10.500s  billing2 is assigned orders-1 in a rebalance of the group billing
  46738. 124.741s  shop3/sharding/Order/491/o2 stops the entity Order/o2
  It passes if step 440 does not happen.
