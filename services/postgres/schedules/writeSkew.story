double-booked violated: database is {bookings=[[r4], [r5]]}
    8. 0.658s  n1 starts n1/HTTP-Dispatcher                                                           ClassicMistakes.java:121
   66. 8.114s  n1 gets POST /r4 from c1
   74. 8.116s  n1 gets POST /r5 from c1
  106. 8.124s  db runs "SELECT count(*) FROM bookings" for session 1 of n1, which returns (0)         ClassicMistakes.java:55
  114. 8.125s  db runs "INSERT INTO bookings VALUES ('r4')" for session 1 of n1                       ClassicMistakes.java:56
  118. 8.126s  db runs "SELECT count(*) FROM bookings" for session 2 of n1, which returns (0)         ClassicMistakes.java:55
  121. 8.127s  db adds [r4] to database bookings, and runs "COMMIT" for session 1 of n1               ClassicMistakes.java:58
  126. 8.128s  db runs "INSERT INTO bookings VALUES ('r5')" for session 2 of n1                       ClassicMistakes.java:56
  128. 8.128s  n1/pool-1-thread-1 wakes n1/HTTP-Dispatcher (line 118), and answers c1 with HttpReply[status=200, body=""]  ClassicMistakes.java:59
  135. 8.130s  db adds [r5] to database bookings, and runs "COMMIT" for session 2 of n1               ClassicMistakes.java:58
  It first goes wrong at step 126. Without mistake, that step rejects "INSERT INTO bookings VALUES ('r5')" for session 2 of n1: could not serialize access due to read/write dependencies among transactions (40001).
  It passes if c1 sends POST /r5 to n1 10ms later.
