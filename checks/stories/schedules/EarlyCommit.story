committed-is-written violated by copier: copier has acknowledged=[1], committed=2, next=2, consumer=EarlyCommit$Copier$1{partitions={}, subscriptions=SubscriptionState{log=LocationIgnorantKafkaLogger{prefix=, logger=org.apache.kafka.clients.consumer.internals.…
    2. 0.000s  of the next requests and answers between copier and a database or service, number 1 is lost
    4. 0.000s  a stream of copier starts, and logs "[0e6c9] Starting. StageActor Actor[akka://heddle/system/Materializers/StreamSupervisor-0/$$a#-807478546]"
    9. 0.001s  copier gets record from c1, and changes next from 0 to 1, consumer to EarlyCommit$Copier$1{partition…Tasks=[], paused=[], records={in-0=[ConsumerRecord(topic = i…  EarlyCommit.java:94
   10. 0.060s  copier changes consumer to EarlyCommit$Copier$1{partitions={}, subscriptions=SubscriptionState{log=LocationIgnorantKafkaLogge…, consumer to EarlyCommit$Copier$1{partition…opicPartitionState{fetchState=FETCHING, position=FetchPositi…, and changes consumer to EarlyCommit$Copier$1{partition…position=FetchPosition{offset=1, offsetEpoch=Optional.empty,…
   11. 0.060s  a stream of copier calls Broker.append(0)                                              EarlyCommit.java:66
   13. 0.070s  "Broker.append(0)" fails on its way
  109. 3.701s  copier gets record from c1, and changes next from 1 to 2, consumer to EarlyCommit$Copier$1{partition…Tasks=[], paused=[], records={in-0=[ConsumerRecord(topic = i…  EarlyCommit.java:94
  110. 3.720s  copier changes consumer to EarlyCommit$Copier$1{partition…position=FetchPosition{offset=2, offsetEpoch=Optional.empty,…
  111. 3.720s  a stream of copier calls Broker.append(1)                                              EarlyCommit.java:66
  113. 3.721s  a stream of copier gets the result of Broker.append(1), and adds 1 to acknowledged     EarlyCommit.java:67
  117. 3.781s  copier/system/kafka-consumer-1 gets its timer PollTask after 59ms, and changes committed from 0 to 2, consumer to EarlyCommit$Copier$1{partition…0}, endOffsets={}, committed={in-0=OffsetAndMetadata{offset=…  EarlyCommit.java:56
  It passes if step 2 does not happen.
