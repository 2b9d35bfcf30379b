charged-twice violated by payments: payments.example.com has keys=[], charges=[/charges/1, /charges/1]
  1908. 10.000s  of the next requests and answers between n1 and a database or service, number 2 is lost
  1909. 10.000s  c1 sends POST /orders/1 100 to n2
  1932. 10.003s  n3/sharding/replicator gets Write from n1
  1935. 10.004s  n1/sharding/replicator/$e gets WriteAck from n3
  1949. 10.005s  n2/sharding/Order gets ShardHome from n1, and sends ShardingEnvelope(1,Pay[cents=100, replyTo=n2/ask]) to n1
  1954. 10.005s  n1/sharding/Order gets ShardingEnvelope(1,Pay[cents=100, replyTo=n2/ask]) from n2
  1955. 10.005s  n1/sharding/Order/49 gets ShardingEnvelope(1,Pay[cents=100, replyTo=n2/ask]) from n1/sharding/Order, starts the entity Order/1, and sends Pay[cents=100, replyTo=n2/ask] to n1/sharding/Order/49/1  WebShop.java:27
  1957. 10.005s  n1/sharding/Order/49/1 gets Pay[cents=100, replyTo=n2/ask] from n1/sharding/Order/49, and stashes the message
  1961. 10.006s  n1/sharding/Order/49/1 runs                                                          OrderEntity.java:64
  2002. 10.013s  payments gets POST /charges/1 from n1, adds /charges/1 to payments.example.com charges, and sends HTTP 200 to n1  WebShopScenario.java:30
  2003. 10.014s  "HTTP 200 " is lost on its way from payments
  2242. 11.020s  n1 sends POST /charges/1 to payments
  2244. 11.022s  payments gets POST /charges/1 from n1, adds /charges/1 to payments.example.com charges, and sends HTTP 200 to n1  WebShopScenario.java:30
  It passes if step 1908 does not happen.
