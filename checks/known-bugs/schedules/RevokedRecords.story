bills-revoked-partition violated: Biller on n1 has assigned=Set(orders-0), foreignRecords=0; Biller on n2 has assigned=Set(orders-1), foreignRecords=3
   197.  0.767s  n1 is asked to shut down
  1327.  5.234s  n2 is assigned orders-0, orders-1 in a rebalance of the group billing
  1344.  5.287s  n2/biller gets TopicPartitionsAssigned(TopicSubscription(Set(orders),Some(n2/biller)),Set(orders-0, orders-1)) from n2/kafka-consumer-1, and changes assigned from null to Set(orders-0, orders-1)  RevokedRecords.java:31
  1977.  8.533s  n2 is assigned orders-1 in a rebalance of the group billing
  1979.  8.537s  n1/kafka-consumer-1 gets its timer PollTask after 59ms, and sends TopicPartitionsAssigned to n1/biller
  1980.  8.537s  n1/biller gets TopicPartitionsAssigned(TopicSubscription(Set(orders),Some(n1/biller)),Set(orders-0)) from n1/kafka-consumer-1, and changes assigned from null to Set(orders-0)  RevokedRecords.java:31
  2017.  8.542s  n1 fetches "o0" (orders-0, offset 0), "o2" (orders-0, offset 1), "o4" (orders-0, offset 2), "o6" (orders-0, offset 3) and 46 more
  2036.  8.587s  n2/kafka-consumer-1 gets its timer PollTask after 59ms, and sends TopicPartitionsAssigned to n2/biller
  2038.  8.587s  n2/biller gets TopicPartitionsAssigned(TopicSubscription(Set(orders),Some(n2/biller)),Set(orders-1)) from n2/kafka-consumer-1, and changes assigned from Set(orders-0, orders-1) to Set(orders-1)  RevokedRecords.java:31
  2059.  8.590s  n2 fetches "o1" (orders-1, offset 0), "o3" (orders-1, offset 1), "o5" (orders-1, offset 2), "o7" (orders-1, offset 3) and 46 more
  2304. 10.038s  n2/biller gets Bill[partition=orders-0, offset=5] from n2, and changes foreignRecords from 1 to 2  RevokedRecords.java:35
  2523. 11.038s  n2 sends Bill[partition=orders-0, offset=6] to n2/biller                             RevokedRecords.java:48
  2524. 11.038s  n2/biller gets Bill[partition=orders-0, offset=6] from n2, and changes foreignRecords from 2 to 3  RevokedRecords.java:35
  It passes if step 197 happens 100ms later.
