all-published violated by publisher: Topic has published=[50, 55, 56, 58]; publisher has accepted=[50, 55, 56, 58, 60], offering=false
   4. 1.000s  c1 sends Schedule[id=55, atSecond=1] to publisher
   5. 1.000s  c1 sends Schedule[id=56, atSecond=1] to publisher
   7. 1.000s  c1 sends Schedule[id=60, atSecond=1] to publisher
  16. 1.002s  publisher gets Schedule[id=58, atSecond=1] from c1, adds 58 to accepted, and sets the timer Trigger[id=58] to 1s (line 55)  QueueOffers.java:53
  20. 2.010s  publisher gets its timer Trigger[id=56] after 1s, and changes offering from false to true  QueueOffers.java:58
  21. 2.010s  publisher gets its timer Trigger[id=58] after 1s                                        QueueOffers.java:58
  29. 2.012s  task 1 of a stream of publisher sends Enqueued to publisher
  30. 2.012s  publisher gets Enqueued from a stream of publisher, and changes offering from true to false  QueueOffers.java:61
  39. 2.017s  task 4 of a stream of publisher sends Failure to publisher
  40. 2.017s  publisher gets Failure(IllegalStateException: Too many concurrent offers. Specified maximum is 1. You have to wait for one previous future to be resolved to send another request) from a stream of publisher, and logs "not queued: IllegalStateException: Too many concurrent offers"  QueueOffers.java:63
  47. 2.028s  a stream of publisher gets the result of Topic.publish(50)
  48. 2.031s  a stream of publisher adds 55 to Topic published, and calls Topic.publish(55)           QueueOffers.java:33
  It first goes wrong at step 21. Without eager, that step stashes the message.
  It passes if c1 sends Schedule[id=60, atSecond=1] to publisher 1s later.
