job-runs violated: the result of SELECT now() - last_run < '5s' FROM job is [[false]]
   94.   3.153s  db runs "COMMIT" for session 1 of n2                                                 ClassicMistakes.java:97
  102.   3.650s  db runs "UPDATE job SET last_run = now()" for session 1 of n1                        ClassicMistakes.java:95
  109.   4.150s  db runs "COMMIT" for session 1 of n1                                                 ClassicMistakes.java:97
  114.   4.155s  db runs "UPDATE job SET last_run = now()" for session 1 of n2                        ClassicMistakes.java:95
  119.   4.200s  n2 loses power
  233.  30.000s  n2 restarts
  444. 110.182s  db blocks "UPDATE job SET last_run = now()" for session 6 of n1 behind a lock of session 1 of n2  ClassicMistakes.java:95
  467. 114.142s  db blocks "UPDATE job SET last_run = now()" for session 6 of n2 behind a lock of session 1 of n2  ClassicMistakes.java:95
  479. 130.183s  n1 has waited for 20s in execute, runs into PSQLException: An I/O error occurred while sending to the backend., caused by SocketTimeoutException: Read timed out, and waits in sleep (line 132)  ClassicMistakes.java:137
  498. 131.188s  db blocks "UPDATE job SET last_run = now()" for session 7 of n1 behind a lock of session 1 of n2  ClassicMistakes.java:95
  502. 134.143s  n2 has waited for 20s in execute, runs into PSQLException: An I/O error occurred while sending to the backend., caused by SocketTimeoutException: Read timed out, and waits in sleep (line 132)  ClassicMistakes.java:137
  522. 135.155s  db blocks "UPDATE job SET last_run = now()" for session 7 of n2 behind a lock of session 1 of n2  ClassicMistakes.java:95
  It passes if the process is only killed in step 119, and the power stays on.
