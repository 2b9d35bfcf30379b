all-deposits-count violated: the result of TABLE account is [[1]]; the result of TABLE deposits is [[r1], [r3]]
   7. 0.100s  n1 gets POST /r1 from c1
   8. 0.100s  n1 gets POST /r3 from c1
  16. 0.914s  n1 starts n1/HTTP-Dispatcher                                                            ClassicMistakes.java:121
  25. 1.914s  n1 gets its timer connection after 1s
  67. 1.924s  db runs "SELECT balance FROM account" for session 2 of n1, which returns (0)            ClassicMistakes.java:39
  73. 1.926s  db runs "INSERT INTO deposits VALUES ('r1')" for session 1 of n1                        ClassicMistakes.java:41
  77. 1.927s  db blocks "UPDATE account SET balance = 1" for session 2 of n1 behind a lock of session 1 of n1  ClassicMistakes.java:40
  79. 1.928s  db runs "COMMIT" for session 1 of n1                                                    ClassicMistakes.java:42
  80. 1.928s  db runs "UPDATE account SET balance = 1" for session 2 of n1                            ClassicMistakes.java:40
  83. 1.929s  n1/pool-1-thread-1 wakes n1/HTTP-Dispatcher (line 118), and answers c1 with HttpReply[status=200, body=""]  ClassicMistakes.java:43
  87. 1.929s  db runs "INSERT INTO deposits VALUES ('r3')" for session 2 of n1                        ClassicMistakes.java:41
  93. 1.930s  db runs "COMMIT" for session 2 of n1                                                    ClassicMistakes.java:42
  It first goes wrong at step 67. Without mistake, that step blocks "SELECT balance FROM account FOR UPDATE" for session 2 of n1 behind a lock of session 1 of n1.
  It passes if c1 sends POST /r3 to n1 1s later.
