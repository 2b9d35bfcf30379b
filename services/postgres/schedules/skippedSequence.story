all-sent violated: the result of SELECT id FROM outbox EXCEPT TABLE sent is [[1]]
  23. 0.268s  db runs "INSERT INTO sent SELECT id FROM outbox WHERE id > (SELECT coalesce(max(id), 0) FROM sent) RETURNING id" for session 1 of poller, which changes no row  ClassicMistakes.java:81
  27. 0.432s  shop starts shop/HTTP-Dispatcher                                                        ClassicMistakes.java:121
  31. 0.451s  shop gets POST /e7 from c1
  50. 0.454s  db runs "INSERT INTO outbox (event) VALUES ('e7')" for session 1 of shop                ClassicMistakes.java:78
  52. 0.460s  the next call of shop to a database or service takes 0.85s longer
  53. 0.461s  shop gets POST /e8 from c1
  71. 0.465s  db runs "INSERT INTO outbox (event) VALUES ('e8')" for session 2 of shop                ClassicMistakes.java:78
  72. 0.475s  db commits "INSERT INTO outbox (event) VALUES ('e8')" for session 2 of shop             ClassicMistakes.java:78
  85. 1.270s  db runs "INSERT INTO sent SELECT id FROM outbox WHERE id > (SELECT coalesce(max(id), 0) FROM sent) RETURNING id" for session 1 of poller  ClassicMistakes.java:81
  86. 1.282s  db commits "INSERT INTO sent SELECT id FROM outbox WHERE id > (SELECT coalesce(max(id), 0) FROM sent) RETURNING id" for session 1 of poller, which returns (2)  ClassicMistakes.java:81
  89. 1.313s  db commits "INSERT INTO outbox (event) VALUES ('e7')" for session 1 of shop             ClassicMistakes.java:78
  91. 1.313s  shop/pool-1-thread-1 wakes shop/HTTP-Dispatcher (line 118), and answers c1 with HttpReply[status=200, body=""]  ClassicMistakes.java:139
  It first goes wrong at step 23. Without mistake, that step runs "INSERT INTO sent SELECT id FROM outbox WHERE id NOT IN (TABLE sent) RETURNING id" for session 1 of poller, which changes no row.
  It passes if step 52 is milder: the next call of shop to a database or service takes 0.8s longer.
