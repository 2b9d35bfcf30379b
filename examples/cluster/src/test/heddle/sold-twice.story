sold-once violated: clients were told [Booked[seat=seat2, customer=customer8], Booked[seat=seat2, customer=customer9]]
     4.  0.000s  c1 sends ShardingEnvelope("seat2",Book[customer="customer8", replyTo=client]) to n2
   949.  3.286s  n1/sharding/Seat/669/seat2 gets Book[customer=customer8, replyTo=c1] from n1/sharding/Seat/669, and sends Booked[seat=seat2, customer=customer8] to n2  Seat.java:32
   950.  3.286s  n2 gets Booked[seat=seat2, customer=customer8] from n1, and answers c1 with Booked[seat="seat2", customer="customer8"]
  5602. 50.000s  n1 crashes
  5603. 50.000s  n1 restarts
  5677. 50.612s  n1 runs again as a new process, and logs "Starting Shard Region [Seat].."            ClusterTest.java:51
  6741. 60.000s  c1 sends ShardingEnvelope("seat2",Book[customer="customer9", replyTo=client]) to n3
  7045. 62.120s  n2 sees n1 as Joining
  7261. 63.679s  n3 sees n1 as Up
  7341. 63.737s  n1 sees n1 as Up
  7503. 64.657s  n2/sharding/Seat/669 gets ShardingEnvelope(seat2,Book[customer=customer9, replyTo=c1]) from n2/sharding/Seat, starts the entity Seat/seat2, and sends Book[customer=customer9, replyTo=c1] to n2/sharding/Seat/669/seat2  Seat.java:29
  7506. 64.657s  n2/sharding/Seat/669/seat2 gets Book[customer=customer9, replyTo=c1] from n2/sharding/Seat/669, and sends Booked[seat=seat2, customer=customer9] to n3  Seat.java:32
  7508. 64.659s  n3 gets Booked[seat=seat2, customer=customer9] from n2, and answers c1 with Booked[seat="seat2", customer="customer9"]
  It passes if step 5602 does not happen.
