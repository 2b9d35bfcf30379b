package wallets

import java.sql.{Connection, DriverManager}
import org.apache.pekko.actor.ActorSystem
import org.apache.pekko.http.scaladsl.Http
import org.apache.pekko.http.scaladsl.server.Directives._
import scala.concurrent.{ExecutionContext, Future}
import scala.util.Using

/** A service that moves money between wallets. It has one bug. */
object Main {
  def main(arguments: Array[String]): Unit = {
    implicit val system: ActorSystem = ActorSystem("wallets")
    implicit val blocking: ExecutionContext = system.dispatchers.lookup("pekko.actor.default-blocking-io-dispatcher")
    val config = system.settings.config.getConfig("wallets")

    def transfer(from: String, to: String, cents: Int): Future[String] = Future {
      Using.resource(DriverManager.getConnection(config.getString("database"))) { connection =>
        add(connection, from, -cents)
        add(connection, to, cents)
        "done"
      }
    }

    Http().newServerAt("0.0.0.0", config.getInt("http.port")).bind(concat(
      path("health")(complete("up")),
      (post & path("transfers" / Segment / Segment / IntNumber)) { (from, to, cents) =>
        complete(transfer(from, to, cents))
      }))
  }

  private def add(connection: Connection, owner: String, cents: Int): Unit =
    Using.resource(connection.prepareStatement("UPDATE wallets SET cents = cents + ? WHERE owner = ?")) { update =>
      update.setInt(1, cents)
      update.setString(2, owner)
      update.executeUpdate()
    }
}
