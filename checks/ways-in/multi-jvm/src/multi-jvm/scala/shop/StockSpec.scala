package shop

import com.typesafe.config.ConfigFactory
import org.apache.pekko.actor.{Actor, ActorIdentity, ActorRef, Identify, Props}
import org.apache.pekko.remote.testconductor.RoleName
import org.apache.pekko.remote.testkit.{MultiNodeConfig, MultiNodeSpec}
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.Direction
import org.apache.pekko.testkit.ImplicitSender
import org.scalatest.BeforeAndAfterAll
import org.scalatest.matchers.should.Matchers
import org.scalatest.wordspec.AnyWordSpecLike
import scala.concurrent.duration._
import scala.language.implicitConversions

object StockConfig extends MultiNodeConfig {
  val warehouse: RoleName = role("warehouse")
  val shop: RoleName = role("shop")
  val outlet: RoleName = role("outlet")

  commonConfig(ConfigFactory.parseString("pekko.remote.use-unsafe-remote-features-outside-cluster = on"))
  testTransport(on = true)
}

class Stock extends Actor {
  private var left = 10

  def receive: Receive = {
    case "take" => left -= 1
    case "count" => sender() ! left
  }
}

class StockSpecMultiJvmNode1 extends StockSpec
class StockSpecMultiJvmNode2 extends StockSpec
class StockSpecMultiJvmNode3 extends StockSpec

class StockSpec extends MultiNodeSpec(StockConfig) with AnyWordSpecLike with Matchers with BeforeAndAfterAll
    with ImplicitSender {
  import StockConfig._

  def initialParticipants: Int = roles.size
  override def beforeAll(): Unit = multiNodeSpecBeforeAll()
  override def afterAll(): Unit = multiNodeSpecAfterAll()

  override implicit def convertToWordSpecStringWrapper(name: String): WordSpecStringWrapper =
    new WordSpecStringWrapper(s"$name (on node '${myself.name}', $getClass)")

  private lazy val stock: ActorRef = {
    system.actorSelection(node(warehouse) / "user" / "stock") ! Identify("stock")
    expectMsgType[ActorIdentity].ref.get
  }

  private def count(): Int = {
    stock ! "count"
    expectMsgType[Int]
  }

  "A stock" must {
    "have the options of each JVM" in {
      sys.props("shop.currency") should be("CHF")
      sys.props.get("shop.site") should be(Option.when(isNode(shop))("Basel"))
      runOn(warehouse)(system.actorOf(Props[Stock](), "stock"))
      enterBarrier("started")
      count() should be(10)
      enterBarrier("counted")
    }

    // A barrier does not wait for the messages that were sent before it.
    "count what the shop has taken" in {
      runOn(shop)(stock ! "take")
      enterBarrier("taken")
      runOn(outlet)(count() should be(9))
      enterBarrier("checked")
    }

    "be silent behind a black hole" in {
      runOn(warehouse)(testConductor.blackhole(warehouse, shop, Direction.Both).await)
      enterBarrier("cut")
      runOn(shop) {
        stock ! "count"
        expectNoMessage(1.second)
      }
      enterBarrier("silent")
      runOn(warehouse)(testConductor.passThrough(warehouse, shop, Direction.Both).await)
      enterBarrier("healed")
      runOn(shop)(count() should be(9))
      enterBarrier("heard")
    }

    "outlive the outlet" in {
      runOn(warehouse)(testConductor.exit(outlet, 0).await)
      enterBarrier("exited")
      runOn(outlet)(fail("the outlet has passed a barrier after its exit"))
      count() should be(9)
      enterBarrier("end")
    }
  }
}
