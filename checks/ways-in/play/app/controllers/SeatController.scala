package controllers

import javax.inject.{Inject, Singleton}
import org.apache.pekko.actor.{Actor, ActorSystem, Props}
import org.apache.pekko.pattern.ask
import org.apache.pekko.util.Timeout
import play.api.mvc.{AbstractController, Action, AnyContent, ControllerComponents}
import scala.concurrent.duration._
import scala.concurrent.{ExecutionContext, Future}

case object IsFree
case object Book

/** A single seat. Its reply to both messages says whether it was free. */
class Seat extends Actor {
  private var free = true

  def receive: Receive = {
    case IsFree => sender() ! free
    case Book =>
      sender() ! free
      free = false
  }
}

/** A controller with a race: two requests can both learn that the seat is free before either has booked it. */
@Singleton
class SeatController @Inject() (components: ControllerComponents, system: ActorSystem)(implicit ec: ExecutionContext)
    extends AbstractController(components) {
  private implicit val timeout: Timeout = 5.seconds
  private val seat = system.actorOf(Props(new Seat), "seat")

  def health(): Action[AnyContent] = Action(Ok("up"))

  def book(): Action[AnyContent] = Action.async {
    (seat ? IsFree).mapTo[Boolean].flatMap { wasFree =>
      if (wasFree) (seat ? Book).map(_ => Created("yours"))
      else Future.successful(Ok("sold out"))
    }
  }
}
