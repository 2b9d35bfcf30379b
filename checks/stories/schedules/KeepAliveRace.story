closed-unexpectedly violated: clients were told … [200 stored, 200 stored, 502 java.util.concurrent.CompletionException: akka.stream.StreamTcpException: The connection closed with error: Connection reset]
   92. 54.260s  c1 sends GET /buy/3 to frontend
  236. 58.000s  c1 sends GET /buy/4 to frontend
  334. 61.000s  c1 sends GET /buy/7 to frontend
  357. 61.002s  frontend sends POST /orders to backend
  358. 61.002s  backend gets POST /orders from frontend
  366. 61.002s  backend sends HTTP 200 OK to frontend
  381. 61.004s  frontend answers c1 with HttpReply[status=200, body="stored"]
  442. 66.381s  backend closes its connection with frontend by a reset, after 5s without traffic
  448. 66.381s  frontend gets GET /buy/8 from c1
  469. 66.382s  frontend learns that its connection with backend is reset
  479. 66.383s  frontend runs                                                                         KeepAliveRace.java:35
  485. 66.384s  frontend answers c1 with HttpReply[status=502, body="CompletionException: StreamTcpException: The connection closed with error: Connection reset"]
  The setting akka.http.server.idle-timeout = 5s matters: with 50s, this schedule passes.
  It passes if c1 sends GET /buy/8 to frontend 10ms later.
