eventual-accuracy violated by n1, n2: n1 has peers={n2=n2}, suspects=[], mistakes={}; n2 has peers={n1=n1}, suspects=[n1], mistakes={}
  49.  9.080s  n2 gets its timer tick after 1s, and sends Heartbeat[from=n2] to n1                    Detector.java:47
  53.  9.082s  n1 gets its timer tick after 1s, and sends Heartbeat[from=n1] to n2                    Detector.java:47
  54.  9.083s  n2 gets Heartbeat[from=n1] from n1, and sets the timer late n1 to 2s                   Detector.java:66
  55. 10.000s  n1 crashes
  56. 10.090s  n2 gets its timer tick after 1s, and sends Heartbeat[from=n2] to n1 (lost on the way)  Detector.java:47
  57. 11.090s  n2 gets its timer late n1 after 2s, and adds n1 to suspects                            Detector.java:48
  66. 19.180s  n2 gets its timer tick after 1s, and sends Heartbeat[from=n2] to n1 (lost on the way)  Detector.java:47
  68. 20.000s  n1 restarts, and sets the timer tick to 1s                                             Detector.java:35
  69. 20.190s  n2 gets its timer tick after 1s, and sends Heartbeat[from=n2] to n1                    Detector.java:47
  70. 20.191s  n1 gets Heartbeat[from=n2] from n2                                                     Detector.java:50
  71. 21.000s  n1 gets its timer tick after 1s, and sends Heartbeat[from=n1] to n2                    Detector.java:47
  72. 21.001s  n2 gets Heartbeat[from=n1] from n1                                                     Detector.java:51
  It first goes wrong at step 72. Without grudge, that step removes n1 from suspects, adds n1=1 to mistakes.
  It passes if step 55 does not happen.
