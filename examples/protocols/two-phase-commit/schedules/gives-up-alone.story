agreement violated by coordinator, p1: coordinator is {t5=COMMIT}; p1 has decisions={t5=ABORT}, inDoubt=null; memory is {t5=COMMIT}
  4. 1.013s  p1 gets Begin[transaction="t5"] from c1, and sends Begin[transaction=t5] to coordinator  Participant.java:57
  5. 1.014s  coordinator gets Begin[transaction=t5] from p1, and sends Prepare[transaction=t5] to p1  TransactionCoordinator.java:93
  6. 1.015s  p1 gets Prepare[transaction=t5] from coordinator, changes inDoubt from null to t5, sets the timer t5 to 1s (line 78), and sends Vote[transaction=t5, participant=p1, yes=true] to coordinator (line 73)  Participant.java:65
  7. 1.015s  coordinator gets Vote[transaction=t5, participant=p1, yes=true] from p1, adds t5=COMMIT to state, and sends Decision[transaction=t5, outcome=COMMIT] to p1 (line 93)  TransactionCoordinator.java:59
  8. 1.016s  the link coordinator -> p1 is cut, so Decision[transaction=t5, outcome=COMMIT] from coordinator to p1 is lost
  9. 2.020s  p1 gets its timer t5 after 1s, adds t5=ABORT to decisions, and changes inDoubt from t5 to null  Participant.java:87
  It first goes wrong at step 9. Without gives-up-alone, that step sends Inquire[transaction=t5] to coordinator.
  It passes if step 8 happens 1ms later.
