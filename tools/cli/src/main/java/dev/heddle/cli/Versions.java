package dev.heddle.cli;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** Prints the versions of Heddle, the JDK and the bundled Akka, if there is one. */
final class Versions implements IVersionProvider {
    @Override
    public String[] getVersion() throws IOException {
        String version = Versions.class.getPackage().getImplementationVersion();
        List<String> lines = new ArrayList<>();
        lines.add("Heddle " + (version == null ? "development build" : version));
        lines.add("JDK " + Runtime.version() + " (" + System.getProperty("java.vm.name") + ")");
        try (InputStream in = Versions.class.getResourceAsStream("/version.conf")) {
            if (in != null) {
                Properties akka = new Properties();
                akka.load(in);
                lines.add("Akka " + akka.getProperty("akka.version").replace("\"", ""));
            }
        }
        return lines.toArray(String[]::new);
    }
}
