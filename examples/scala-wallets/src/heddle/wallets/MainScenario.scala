package wallets

import dev.heddle.api.postgres.Postgres
import dev.heddle.api.{Fault, Scenario}
import dev.heddle.scaladsl._
import scala.concurrent.duration._

/** The scenario that `sbt heddleInit` writes, with a request and a property of the service's own. */
object MainScenario {
  def scenario: Scenario = {
    val database = Postgres.at("jdbc:postgresql://db:5432/wallets").script("schema.sql")
    Scenario.processes(Scenario.process("n1", "wallets.Main"))
      .uses(database)
      .clientsSend(rng => s"POST /transfers/ann/bob/${rng.between(1, 9)}")
      .eventually("no-money-lost", 1.minute, _ => database.rows("SELECT sum(cents) FROM wallets").head.contains(1000L))
      .tolerates(Fault.CRASH, Fault.SERVICE)
  }
}
