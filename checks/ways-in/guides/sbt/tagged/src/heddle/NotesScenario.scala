import dev.heddle.api.{Fault, HttpReply, Scenario}
import dev.heddle.scaladsl.*
import org.scalatest.Assertions.assertResult
import scala.concurrent.ExecutionContext.Implicits.global
import scala.concurrent.Future
import scala.concurrent.duration.*

case class Note(text: String, labels: Seq[Int], due: Option[Int], more: Map[String, Boolean])

/** Uses each part of the Scala API. The client's assertion is no `Error`, and fails only after a crash. */
object NotesScenario:
  def scenario: Scenario = Scenario.processes(Seq(Scenario.process("n1", _ => notes())))
    .client("reader", session => assert(session.http().get("/note").expect(200).body.nonEmpty))
    .asyncClient("writer"): session =>
      val http = session.http().timeout(5.seconds)
      val stored = http.post("/note", Note("milk", Seq(1), None, Map("done" -> false))).expect(200)
      assertResult("""{"due":null,"labels":[1],"more":{"done":false},"text":"milk"}""")(stored.body)
      session.await("pause")(Future { Thread.sleep(60_000); "over" })
      Future(http.get("/note").expect(200)).map(read => assertResult(stored.body, "the note is gone")(read.body))
    .always("has-length", s => s.repliesOf[HttpReply].forall(_.header("content-length").nonEmpty))
    .tolerates(Fault.CRASH)

/** Passes only if Heddle notices that the property is about the absence of such replies. */
object NoErrorsScenario:
  def scenario: Scenario = Scenario.processes(Seq(Scenario.process("n1", _ => notes())))
    .client("reader", session => assert(session.http().get("/note").expect(200).body.nonEmpty))
    .always("no-errors", s => s.repliesOf[Throwable].isEmpty)
