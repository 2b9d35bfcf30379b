state-survives-restart violated by cart: cart had items={apple=6} before the crash, and items={apple=8} after it, each with 3 stored changes
   6. 0.029s  c1 sends AddItem[item="apple", quantity=2, replyTo=client] to cart
   7. 0.030s  c1 sends AddItem[item="apple", quantity=2, replyTo=client] to cart
   8. 0.030s  c1 sends AddItem[item="apple", quantity=2, replyTo=client] to cart
  17. 0.030s  cart gets ItemAdded[item=apple, quantity=2] from cart/journal, adds apple=2 to items, begins to persist ItemAdded[item=apple, quantity=2], and answers c1 with Cart[items={"apple"=2}]  ClassicCart.java:44
  20. 0.030s  cart gets ItemAdded[item=apple, quantity=2] from cart/journal, replaces apple=2 by apple=4 in items, begins to save snapshot 2, begins to persist ItemAdded[item=apple, quantity=2], and answers c1 with Cart[items={"apple"=4}]  ClassicCart.java:47
  21. 0.030s  cart/journal stores ItemAdded[item=apple, quantity=2]
  22. 0.030s  cart gets WriteMessagesSuccessful from cart/journal
  23. 0.030s  cart gets ItemAdded[item=apple, quantity=2] from cart/journal, replaces apple=4 by apple=6 in items, and answers c1 with Cart[items={"apple"=6}]  ClassicCart.java:44
  24. 0.030s  the request to save snapshot 2 arrives
  25. 0.030s  cart gets SaveSnapshotSuccess(SnapshotMetadata(ClassicCart-1, 2, 1767225600030, None)) from cart/journal
  26. 0.031s  cart crashes
  27. 0.031s  cart restarts, and removes apple=6 from items                                           ClassicCart.java:16
  29. 0.031s  cart adds apple=8 to items                                                              ClassicCart.java:35
  It passes if step 26 does not happen.
