each-sale-once violated: database is {pekko_projection_management=[], pekko_projection_offset_store=[[sales, paid, 1, SEQ, false, 1767225626034]], sales=[[Order|1, 100], [Order|1, 100]]}; clients were told [200 paid 1]
  1925. 10.000s  c1 sends POST /orders/1 100 to n2
  2041. 10.016s  n2 answers c1 with HttpReply[status=200, body="paid 1"]
  2205. 11.001s  the request to query eventsByTag paid arrives
  2209. 11.002s  n1 runs "insert into sales" with (Order|1, 100)                                      Sales.java:52
  2213. 11.004s  n1 adds [Order|1, 100] to database sales, and runs "commit"                          Sales.java:75
  2256. 11.300s  n1 crashes
  2284. 12.000s  n1 restarts
  2350. 12.798s  n1 starts n1, and logs "Starting up, Pekko version [1.1.5] .."                       WebShop.java:31
  2373. 12.799s  n1 runs again as a new process, sends Start to itself, and logs "Starting Shard Region [Order].." (WebShop.java:26)  Sales.java:32
  4426. 25.533s  n2 adds [Order|1, 100] to database sales, and runs "commit"                          Sales.java:75
  4500. 26.035s  n2 runs "update pekko_projection_offset_store" with (1, SEQ, 1767225626034, sales, paid)  Sales.java:70
  4505. 26.036s  n2 runs "insert into pekko_projection_offset_store" with (sales, paid, 1, SEQ, 1767225626034)  Sales.java:70
  4517. 26.037s  n2 adds [sales, paid, 1, SEQ, false, 1767225626034] to database pekko_projection_offset_store, and runs "commit"  Sales.java:75
  It passes if step 2256 happens 100ms later, together with the rest of the schedule.
