all-are-listed violated: MissingService on n1 has services=2; MissingService on n2 has services=3; MissingService on n3 has services=3
  7487. 100.000s  n3 crashes
  7488. 100.000s  n1 crashes
  7677. 109.525s  n3 restarts
  7680. 110.000s  n2 crashes
  7682. 110.000s  n1 restarts
  7683. 110.000s  n2 restarts
  7862. 110.840s  n2 runs again as a new process                                                      MissingService.java:50
  8099. 112.320s  n1/clusterReceptionist gets Changed from n1/clusterReceptionist/replicator, and sends Listing to n1/service
  8100. 112.320s  n1/service gets Listing(ServiceKey[akka.actor.typed.receptionist.Receptionist$Listing](service),Set(n1/service, n2/service),Set(n1/service, n2/service),true) from n1/clusterReceptionist, and changes services from 1 to 2  MissingService.java:43
  8200. 112.880s  n2/clusterReceptionist gets Changed from n2/clusterReceptionist/replicator, and sends Listing to n2/service
  8201. 112.880s  n2/service gets Listing(ServiceKey[akka.actor.typed.receptionist.Receptionist$Listing](service),Set(n2/service, n1/service, n3/service),Set(n2/service, n1/service, n3/service),true) from n2/clusterReceptionist, and changes services from 1 to 3  MissingService.java:43
  8351. 114.100s  n3/clusterReceptionist gets Changed from n3/clusterReceptionist/replicator, and sends Listing to n3/service
  8352. 114.100s  n3/service gets Listing(ServiceKey[akka.actor.typed.receptionist.Receptionist$Listing](service),Set(n3/service, n1/service, n2/service),Set(n3/service, n1/service, n2/service),true) from n3/clusterReceptionist, and changes services from 2 to 3  MissingService.java:43
  It passes if step 7680 happens 1ms later.
