no-progress violated by n1: c1 sent Order[customer="c1", amount=4] to n1 and was not answered as promised, although no fault happened
  385. 9.530s  c1 sends Order[customer="c1", amount=8] to n1
  412. 9.537s  n1/sharding/customer/8/c1/journal stores Ordered[customer=c1, amount=8]
  414. 9.537s  n1/sharding/customer/8/c1 gets Ordered[customer=c1, amount=8] from n1/sharding/customer/8/c1/journal, and answers c1 with Ordered[customer="c1", amount=8]  PassivatedCustomer.java:46
  417. 9.550s  n1/sharding/customer/8/c1 gets its receive timeout of 13ms, and is preempted           PassivatedCustomer.java:50
  418. 9.550s  n1/sharding/customer gets Order[customer="c1", amount=4] from c1
  419. 9.550s  n1/sharding/customer/8 gets Order[customer=c1, amount=4] from n1/sharding/customer, and sends Order[customer=c1, amount=4] to n1/sharding/customer/8/c1
  420. 9.553s  n1/sharding/customer/8/c1 goes on, and sends Passivate to n1/sharding/customer/8       PassivatedCustomer.java:50
  421. 9.553s  n1/sharding/customer/8/c1 gets Order[customer=c1, amount=4] from n1/sharding/customer/8, and begins to persist Ordered[customer=c1, amount=4]  PassivatedCustomer.java:45
  422. 9.553s  n1/sharding/customer/8 gets Passivate from n1/sharding/customer/8/c1, and sends PoisonPill to n1/sharding/customer/8/c1
  424. 9.553s  n1/sharding/customer/8/c1 stops the entity customer/c1
  427. 9.555s  n1/sharding/customer/8/c1/journal stores Ordered[customer=c1, amount=4], and loses Ordered[customer=c1, amount=4] as a dead letter to n1/sharding/customer/8/c1
  The unanswered command is last seen in step 427.
  It first goes wrong at step 422. Without poison-pill, that step sends stop to n1/sharding/customer/8/c1.
  It passes if n1/sharding/customer/8/c1 is not preempted at PassivatedCustomer.java:50.
