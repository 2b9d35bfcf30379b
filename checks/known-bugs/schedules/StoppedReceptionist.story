never-IllegalStateException violated by n2: Watch(Actor[akka://cluster/system/clusterReceptionist#-383623994], Actor[akka://cluster/system/peer#1195427838]) termination message was not overwritten from [Some(LocalServiceActorTerminated(Actor[akka://cluster/system/peer#1195427838]))] to [Some(SubscriberTerminated(Actor[akka://cluster/system/peer#1195427838]))]. If this was intended, unwatch first before using `watch` / `watchWith` with another message.
   3. 0.274s  n2 logs "Starting up, Akka version [2.6.21] .."
  18. 0.275s  n2 logs "Started up successfully"
  38. 0.275s  n2 runs                                                                                 StoppedReceptionist.java:30
  62. 0.276s  n2/peer starts, sends Register to n2/clusterReceptionist, and sends Subscribe to n2/clusterReceptionist (line 27)  StoppedReceptionist.java:26
  65. 0.276s  n2/clusterReceptionist gets Register from n2/peer
  66. 0.276s  n2/clusterReceptionist gets Subscribe from n2/peer, logs "Supervisor StopSupervisor saw failure: Watch(Actor[akka://cluster/system/clusterReceptionist#-383623994], Actor[akka://cluster/system/peer#1195427838]) termination message was not overwritten from [Some(LocalServiceActorTerminated(Actor[akk…", and throws IllegalStateException
  No passing execution was found near this one.
