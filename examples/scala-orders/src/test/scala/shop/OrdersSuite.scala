package shop

import dev.heddle.Heddle
import dev.heddle.api.Scenario
import dev.heddle.api.akka.Actors.node
import java.time.Duration
import scala.concurrent.duration.{DurationInt, FiniteDuration}

class OrdersSuite extends munit.FunSuite {
  // The first run also prepares the classes of Akka, which can exceed MUnit's 30 seconds on a busy machine.
  override val munitTimeout: FiniteDuration = 5.minutes

  private def saga(remembersRefunds: Boolean): Scenario = {
    val bank = node("bank", _ => new Bank(remembersRefunds))
    val risk = node("risk", n => new Risk(n.ref("bank")))
    val orders = node("orders", n => new Orders(n.ref("risk"), n.ref("bank")))
    Scenario.of(orders, risk, bank)
      .clientsSend(orders, rng => Place(rng.between(1, 3), 10), rng => Cancel(rng.between(1, 3)))
      .eventually("cancelled-orders-are-free", Duration.ofSeconds(1),
        s => !s.of(orders).cancelled.exists(s.of(bank).charged.contains))
  }

  test("cancelled orders are free") {
    Heddle.settings().executions(1000).fuzz(() => saga(remembersRefunds = true))
  }

  test("a cancellation that overtakes the charge is found") {
    val found = intercept[AssertionError](Heddle.fuzz(() => saga(remembersRefunds = false)))
    assert(found.getMessage.startsWith("cancelled-orders-are-free violated by orders, bank"), found.getMessage)
  }
}
