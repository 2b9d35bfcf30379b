paid-once violated: the result of SELECT id FROM payments GROUP BY id HAVING count(*) > 1 is [[r1]]
   7. 0.201s  n1 gets POST /r1 from c1
   8. 0.221s  n1 starts n1/HTTP-Dispatcher                                                            ClassicMistakes.java:121
  19. 1.221s  n1 gets its timer connection after 1s
  39. 1.227s  db runs "INSERT INTO payments VALUES ('r1') ON CONFLICT DO NOTHING" for session 1 of n1  ClassicMistakes.java:67
  43. 1.230s  db runs "COMMIT" for session 1 of n1                                                    ClassicMistakes.java:68
  44. 1.230s  of the next requests and answers between n1 and a database or service, number 1 is lost
  45. 1.231s  "result of commit" is lost on its way from db
  46. 1.231s  n1/pool-1-thread-1 runs into PSQLException: An I/O error occurred while sending to the backend., caused by SocketException: Connection reset  ClassicMistakes.java:137
  64. 1.241s  db runs "INSERT INTO payments VALUES ('r1') ON CONFLICT DO NOTHING" for session 2 of n1  ClassicMistakes.java:67
  68. 1.243s  db runs "COMMIT" for session 2 of n1                                                    ClassicMistakes.java:68
  It first goes wrong at step 64. Without mistake, that step runs "INSERT INTO payments VALUES ('r1') ON CONFLICT DO NOTHING" for session 2 of n1, which changes no row.
  It passes if step 44 happens 10ms later.
