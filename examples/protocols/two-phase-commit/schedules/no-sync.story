agreement violated by coordinator, p1: coordinator is {t11=ABORT}; p1 has decisions={}, inDoubt=t11; memory is {t11=COMMIT}
   4. 0.007s  coordinator gets Begin[transaction="t11"] from c1, and sends Prepare[transaction=t11] to p1  TransactionCoordinator.java:93
   5. 0.008s  p1 gets Prepare[transaction=t11] from coordinator, changes inDoubt from null to t11, sends Vote[transaction=t11, participant=p1, yes=true] to coordinator (line 73), and writes 1 record with a sync  Participant.java:65
   6. 0.009s  coordinator gets Vote[transaction=t11, participant=p1, yes=true] from p1, adds t11=COMMIT to state, sends Decision[transaction=t11, outcome=COMMIT] to p1 (line 93), and writes 1 record without a sync  TransactionCoordinator.java:59
   7. 0.009s  p1 crashes, so Decision[transaction=t11, outcome=COMMIT] from coordinator to p1 is lost
   8. 0.010s  p1 restarts, and sets the timer t11 to 1s                                               Participant.java:78
   9. 1.000s  coordinator crashes, and loses 1 record that it had not synced
  10. 1.000s  coordinator restarts, and removes t11=COMMIT from state                                 TransactionCoordinator.java:45
  11. 1.010s  p1 gets its timer t11 after 1s, and sends Inquire[transaction=t11] to coordinator       Participant.java:83
  12. 1.011s  coordinator gets Inquire[transaction=t11] from p1, adds t11=ABORT to state, and sends Decision[transaction=t11, outcome=ABORT] to p1, p1 (line 93)  TransactionCoordinator.java:85
  It first goes wrong at step 6. Without no-sync, that step adds t11=COMMIT to state, sends Decision[transaction=t11, outcome=COMMIT] to p1, writes 1 record with a sync.
  It passes if step 9 happens 100ms later, together with the rest of the schedule.
