one-singleton violated by n2, n3: n2 and n3 both run the singleton job
   805.  4.000s  n1 is asked to shut down
  1133.  5.892s  n1/singletonManagerjob/job stops the singleton job
  1141.  5.893s  n1/singletonManagerjob gets Terminated, and logs "Singleton terminated, hand-over done [n1 -> Some(n2)]"
  1265.  5.894s  n2/singletonManagerjob gets HandOverDone from n1, starts the singleton job, and logs "Singleton manager starting singleton actor [akka://cluster/system/singletonManagerjob/job]"
  1658. 11.313s  n1 runs again as a new process
  2406. 18.000s  n2 is asked to shut down
  2412. 18.000s  n2/cluster/core/daemon gets Leave from n2/cluster/$b, and logs "Marked address [n2] as [Leaving]"
  2421. 18.000s  n2 sees n2 as Leaving
  2643. 19.394s  n2 sees n2 as Exiting
  2671. 19.395s  n3 sees n2 as Exiting
  2673. 19.395s  n3/singletonManagerjob gets OldestChanged from n3/singletonManagerjob/$a, and logs "Younger observed OldestChanged: [Some(n1) -> myself]"
  2683. 19.397s  n1/singletonManagerjob gets HandOverToMe from n3
  2684. 19.399s  n3/singletonManagerjob gets HandOverDone from n1, starts the singleton job, and logs "Singleton manager starting singleton actor [akka://cluster/system/singletonManagerjob/job]"
  It passes if step 2406 happens 10s later.
