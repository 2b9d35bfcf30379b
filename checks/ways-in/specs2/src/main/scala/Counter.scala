import org.apache.pekko.actor.Actor

case object Increment
case object Read

class Counter extends Actor {
  private var count = 0

  def receive: Receive = {
    case Increment => count += 1
    case Read => sender() ! count
  }
}
