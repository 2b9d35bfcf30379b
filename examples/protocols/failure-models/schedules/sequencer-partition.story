linearizability violated by n2: no order of the operations explains the answers: c1 Write[value="v12"] -> done [1-2], c1 Read[] -> nothing [3-4]
   4. 0.080s  n1 gets Write[value="v12"] from c1, and sends Submit[ticket=1, request=Write[value=v12]] to itself  SequencedRegister.java:41
   5. 0.080s  n1 gets Submit[ticket=1, request=Write[value=v12]], and sends Perform[origin=n1, ticket=1, request=Write[value=v12]] to itself, n2  SequencedRegister.java:45
   6. 0.080s  n1 gets Perform[origin=n1, ticket=1, request=Write[value=v12]], changes value from nothing to v12, and answers c1 with done  SequencedRegister.java:53
   7. 0.081s  the connection from n1 to n2 is reset, so Perform[origin=n1, ticket=1, request=Write[value=v12]] from n1 to n2 is lost
   9. 0.201s  n2 gets Read[] from c1, and sends Submit[ticket=1, request=Read[]] to n1                SequencedRegister.java:41
  10. 0.202s  n1 gets Submit[ticket=1, request=Read[]] from n2, and sends Perform[origin=n2, ticket=1, request=Read[]] to itself, n2  SequencedRegister.java:45
  12. 0.203s  n2 gets Perform[origin=n2, ticket=1, request=Read[]] from n1, and answers c1 with nothing  SequencedRegister.java:58
  It passes if step 7 happens 1ms later, together with the rest of the schedule.
