no-uncaught-exception violated by n1: n1/sharding/Lamp/0 threw java.lang.ClassCastException: class akka.cluster.sharding.internal.RememberEntitiesShardStore$UpdateDone cannot be cast to class akka.cluster.sharding.typed.ShardingEnvelope …
  4012. 60.000s  c1 sends ShardingEnvelope("lamp4","on") to n1
  4107. 60.006s  n1/sharding/Lamp/0 gets UpdateDone from n1/sharding/Lamp/0/RememberEntitiesStore, starts the entity Lamp/lamp4, and sends on to n1/sharding/Lamp/0/lamp4  StaleStoreAnswer.java:40
  4587. 67.392s  n1 pauses for 0.1s
  4588. 67.400s  c1 sends ShardingEnvelope("lamp6","on") to n1
  4589. 67.460s  n2 pauses for 0.1s
  4605. 67.546s  n1 pauses for 5s
  4735. 71.985s  n2 sees n1 as unreachable
  4818. 72.547s  n1/cluster/core/daemon/heartbeatSender gets HeartbeatTick, and logs "Scheduled sending of heartbeat was delayed. Previous heartbeat was sent [5231] ms ago, expected interval is [1000] ms"
  4820. 72.547s  n1/sharding/Lamp/0 gets InfluenceReceiveTimeoutTimerMsg, and logs "Lamp: Remember entity store did not respond, restarting shard: akka.event.Logging$Error$NoCause$"
  4828. 72.547s  n1 stops the entity Lamp/lamp4
  4835. 72.548s  n1/cluster/core/daemon gets ReapUnreachableTick, and logs "Marking node as UNREACHABLE [Member(n2, Up)]"
  4846. 72.548s  n1 sees n2 as unreachable
  4920. 72.550s  n1/sharding/Lamp/0 gets RememberedEntities from n1/sharding/Lamp/0/RememberEntitiesStore, and throws ClassCastException
  It passes if step 4605 is milder: n1 pauses for 1s.
