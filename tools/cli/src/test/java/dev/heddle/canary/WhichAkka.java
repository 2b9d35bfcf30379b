package dev.heddle.canary;

import akka.Version;
import scala.util.Properties;

/** A well-behaved scenario that includes its Akka and Scala versions in each message. */
public final class WhichAkka extends Canary {
    public WhichAkka() {
        super(() -> "Akka " + Version.current() + " on Scala " + Properties.versionNumberString());
    }
}
