import com.sun.net.httpserver.HttpServer
import java.net.InetSocketAddress

/** Serves the body of the last POST request, which a crash loses. */
@main def notes(): Unit =
  var last = "none".getBytes
  val server = HttpServer.create(InetSocketAddress(8080), 0)
  server.createContext("/note", exchange =>
    if exchange.getRequestMethod == "POST" then last = exchange.getRequestBody.readAllBytes
    exchange.sendResponseHeaders(200, last.length)
    exchange.getResponseBody.write(last)
    exchange.close())
  server.start()
