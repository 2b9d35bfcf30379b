package trips;

import dev.heddle.api.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.config.Configurator;

/** A line that Log4j writes to a file on its own thread. It finds the class and the method on the stack. */
final class Log4jTrip {
    static Scenario scenario() {
        return RoundTrips.calling(Log4jTrip::call);
    }

    private static String call() throws Exception {
        Path settings = Files.writeString(Path.of("log4j2.xml"), """
                <Configuration>
                  <Appenders>
                    <File name="file" fileName="trip.log"><PatternLayout pattern="%c{1}.%M %m"/></File>
                    <Async name="async" includeLocation="true"><AppenderRef ref="file"/></Async>
                  </Appenders>
                  <Loggers><Root level="info"><AppenderRef ref="async"/></Root></Loggers>
                </Configuration>""");
        Configurator.initialize("trip", settings.toString());
        LogManager.getLogger().info(RoundTrips.REPLY);
        LogManager.shutdown();
        return Files.readString(Path.of("trip.log")).replace("Log4jTrip.call ", "");
    }
}
