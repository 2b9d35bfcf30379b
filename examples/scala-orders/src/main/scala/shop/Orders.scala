package shop

import akka.actor.{Actor, ActorRef}

case class Place(order: Int, amount: Int)
case class Cancel(order: Int)
case class Review(order: Int, amount: Int)
case class Charge(order: Int, amount: Int)
case class Refund(order: Int)

/** Takes orders and cancellations from customers. */
class Orders(risk: ActorRef, bank: ActorRef) extends Actor {
  private var placed = Set.empty[Int]
  var cancelled = Set.empty[Int]

  def receive: Receive = {
    case Place(order, amount) if !placed(order) =>
      placed += order
      risk ! Review(order, amount)
    case Cancel(order) if placed(order) && !cancelled(order) =>
      cancelled += order
      bank ! Refund(order)
  }
}

/** A risk check that sends an order to the bank if its amount is within the limit. */
class Risk(bank: ActorRef) extends Actor {
  private val limit = 100

  def receive: Receive = {
    case Review(order, amount) if amount <= limit => bank ! Charge(order, amount)
  }
}

/**
 * A bank that charges for orders and refunds them.
 *
 * @param remembersRefunds true to ignore a charge that arrives after its refund; false to enable the bug
 */
class Bank(remembersRefunds: Boolean) extends Actor {
  var charged = Map.empty[Int, Int]
  private var refunded = Set.empty[Int]

  def receive: Receive = {
    case Charge(order, amount) if !refunded(order) => charged += order -> amount
    case Refund(order) =>
      charged -= order
      if (remembersRefunds) refunded += order
  }
}
