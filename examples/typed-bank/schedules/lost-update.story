linearizability violated by b1: no order of the operations explains the answers: c1 Serve[amount=4, customer=client] -> balance 4 [1-3], c1 Serve[amount=4, customer=client] -> balance 4 [2-4]
   3. 0.123s  c1 sends Serve[amount=4, customer=client] to b1
   8. 0.132s  b1 gets Serve[amount=4, customer=client] from c1, and sends Read[replyTo=b1/ask] to head  Teller.java:65
  10. 0.133s  b1 gets Balance[version=0, amount=0] from b1/ask, and sends Write[version=0, amount=4, replyTo=b1/ask] to head  Teller.java:77
  11. 0.134s  head gets Read[replyTo=b1/ask] from b1, and sends Balance[version=0, amount=0] to b1/ask  Account.java:52
  12. 0.135s  head gets Write[version=0, amount=4, replyTo=b1/ask] from b1, changes balance from Balance[version=0, amount=0] to Balance[version=1, amount=4], and sends Written[done=true] to b1/ask (line 64)  Account.java:62
  13. 0.136s  b1/ask gets Balance[version=0, amount=0] from head
  15. 0.138s  task 2 of b1/ask sends Balance[version=0, amount=0] to b1
  16. 0.138s  b1 gets Balance[version=0, amount=0] from b1/ask, and sends Write[version=0, amount=4, replyTo=b1/ask] to head  Teller.java:77
  19. 0.140s  head gets Write[version=0, amount=4, replyTo=b1/ask] from b1, changes balance from Balance[version=1, amount=4] to Balance[version=2, amount=4], and sends Written[done=true] to b1/ask (line 64)  Account.java:62
  20. 0.142s  b1/ask gets Written[done=true] from head
  21. 0.143s  task 4 of b1/ask sends Written[done=true] to b1
  22. 0.143s  b1 gets Written[done=true] from b1/ask, and answers c1 with balance 4                   Teller.java:79
  It first goes wrong at step 19. Without lost-update, that step sends Written[done=false] to b1/ask.
  It passes if c1 sends the last Serve[amount=4, customer=client] to b1 10ms later.
