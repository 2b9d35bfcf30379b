doors-return violated: entities is []; memory is [Door/door3]
  3452. 30.000s  c1 sends door3 to n2
  3497. 30.007s  n1/sharding/Door/1/RememberEntitiesStore/journal stores EntitiesStarted(Set(door3))
  3499. 30.007s  n1/sharding/Door/1/RememberEntitiesStore gets WriteMessageSuccess from n1/sharding/Door/1/RememberEntitiesStore/journal, and begins to save snapshot 1
  3500. 30.007s  n1 starts the entity Door/door3, adds Door/door3 to entities, and sends door3 to n1/sharding/Door/1/door3
  3502. 30.008s  n1/sharding/Door/1/door3 gets door3 from n1/sharding/Door/1, and sends door3 is open to n2  Doors.java:18
  3503. 30.008s  n2 gets door3 is open from n1, and answers c1 with door3 is open
  3690. 32.000s  n1 crashes, and removes Door/door3 from entities
  3978. 36.407s  n3 sees n1 as unreachable
  4216. 40.000s  n1 restarts
  4273. 40.424s  n1 runs again as a new process                                                       Doors.java:32
  5568. 51.558s  n3 sees n1 as Joining
  5652. 52.020s  n1 sees n1 as Up
  5744. 52.535s  n3 sees n1 as Up
  It passes if step 3690 does not happen.
