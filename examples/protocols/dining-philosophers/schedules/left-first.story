no-progress violated by p1: c1 sent dine to p1 and was not answered as promised, although no fault happened
   7. 0.100s  p2 gets dine from c1, adds c1 to guests, and sends TAKE to p2/fork (line 43)            Philosopher.java:41
   8. 0.100s  p2/fork gets TAKE from p2, calls add on an ArrayDeque (line 27), and sends TAKEN to p2  Fork.java:41
   9. 0.100s  p1 gets dine from c1, adds c1 to guests, and sends TAKE to p1/fork (line 43)            Philosopher.java:41
  10. 0.100s  p1/fork gets TAKE from p1, calls add on an ArrayDeque (line 27), and sends TAKEN to p1  Fork.java:41
  11. 0.100s  p2 gets TAKEN from p2/fork, changes held from 0 to 1, and sends TAKE to p1 (line 56)    Philosopher.java:54
  12. 0.100s  p1 gets TAKEN from p1/fork, changes held from 0 to 1, and sends TAKE to p2 (line 56)    Philosopher.java:54
  13. 0.100s  p1 gets TAKE from p2, and sends TAKE to p1/fork                                         Philosopher.java:49
  14. 0.100s  p1/fork gets TAKE from p1, and calls add on an ArrayDeque                               Fork.java:27
  15. 0.101s  p2 gets TAKE from p1, and sends TAKE to p2/fork                                         Philosopher.java:49
  16. 0.101s  p2/fork gets TAKE from p2, and calls add on an ArrayDeque                               Fork.java:27
  The unanswered command is last seen in step 16.
  It first goes wrong at step 7. Without left-first, that step adds c1 to guests, sends TAKE to p1.
  It passes if c1 sends dine to p2 1ms later.
