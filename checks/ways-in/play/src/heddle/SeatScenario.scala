import dev.heddle.api.{HttpReply, Scenario}
import dev.heddle.scaladsl._
import play.core.server.ProdServerStart

/** A Play service, started by its production main class, whose clients compete for one seat. */
object SeatScenario {
  def scenario: Scenario =
    Scenario.processes(Scenario.process("n1", ProdServerStart.main(_)))
      .clientsSend(_ => "POST /seat")
      .never("sold-twice", s => s.repliesOf[HttpReply].count(_.status == 201) > 1)
}
