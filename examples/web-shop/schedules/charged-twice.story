charged-twice violated: payments.example.com has keys=[], charges=[/charges/1, /charges/1]
  1906. 10.000s  of the next requests and answers between n1 and a database or service, number 2 is lost
  1907. 10.000s  c1 sends POST /orders/1 100 to n2
  1930. 10.003s  n3/sharding/replicator gets Write from n1
  1933. 10.004s  n1/sharding/replicator/$e gets WriteAck from n3
  1947. 10.005s  n2/sharding/Order gets ShardHome from n1, and sends ShardingEnvelope(1,Pay[cents=100, replyTo=n2/ask]) to n1
  1952. 10.005s  n1/sharding/Order gets ShardingEnvelope(1,Pay[cents=100, replyTo=n2/ask]) from n2
  1953. 10.005s  n1/sharding/Order/49 gets ShardingEnvelope(1,Pay[cents=100, replyTo=n2/ask]) from n1/sharding/Order, starts the entity Order/1, and sends Pay[cents=100, replyTo=n2/ask] to n1/sharding/Order/49/1  WebShop.java:27
  1955. 10.005s  n1/sharding/Order/49/1 gets Pay[cents=100, replyTo=n2/ask] from n1/sharding/Order/49, and stashes the message
  1959. 10.006s  n1/sharding/Order/49/1 runs                                                          OrderEntity.java:64
  1997. 10.008s  "POST payments.example.com/charges/1" arrives, n1 adds /charges/1 to payments.example.com charges, and sends "HTTP 200 for POST payments.example.com/charges/1"  WebShopScenario.java:30
  1998. 10.009s  "HTTP 200 for POST payments.example.com/charges/1" fails on its way
  2233. 11.018s  n1 sends "POST payments.example.com/charges/1"
  2234. 11.018s  "POST payments.example.com/charges/1" arrives, n1 adds /charges/1 to payments.example.com charges, and sends "HTTP 200 for POST payments.example.com/charges/1"  WebShopScenario.java:30
  It passes if step 1906 does not happen.
