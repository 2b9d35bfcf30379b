package dev.heddle.sbtplugin

import dev.heddle.runner.request.TestFilter
import sbt._
import scala.collection.JavaConverters._

/** The arguments of `heddleTest`: class patterns, Heddle's options and, after `--`, the test framework's arguments. */
private final case class TestArguments(words: Seq[String]) {
  private val patterns = words.takeWhile(!_.matches("--.*|-D.*=.*"))

  val options: Seq[String] = TestArguments.joinFilters(words.drop(patterns.size).takeWhile(_ != "--").toList)
  val ofFramework: Seq[String] = words.dropWhile(_ != "--").drop(1)

  def replays: Boolean = words.exists(_.matches("(--|-Dheddle\\.)schedule.*")) || sys.env.contains("HEDDLE_SCHEDULE")

  /** Returns true if `testOnly` would select the class. */
  def includes(test: String): Boolean = Defaults.selectedFilter(patterns).exists(_(test))
}

private object TestArguments {
  private val Included = "--include-(?:tags|categories)=(.*)".r
  private val Excluded = "--exclude-(?:tags|categories)=(.*)".r
  private val Named = "(?:--tests=)?([^-].*)".r
  /** The arguments that affect only reporting or parallelism. Play's plugin adds several. */
  private val Harmless = "[-+][a-zA-Z]|-[oeP]\\w*|sequential|true|junitxml|console|showtimes|--ignore-runners=.*".r

  val TimeoutFactor = "-Dheddle.spanScaleFactor="

  private val FilterOptions = Set("--tag", "--exclude-tag", "--name")

  /** Makes each filter one word, as in `--tag=slow`. */
  private def joinFilters(words: List[String]): List[String] = words match {
    case option :: value :: more if FilterOptions(option) => s"$option=$value" :: joinFilters(more)
    case word :: more => word :: joinFilters(more)
    case Nil => Nil
  }

  /** Returns the filter that Heddle's options describe. */
  def filter(options: Seq[String]): TestFilter = {
    def values(option: String) = options.filter(_.startsWith(option + "=")).map(_.stripPrefix(option + "="))
    def tags(option: String) = values(option).flatMap(_.split(',')).asJava
    new TestFilter(tags("--tag"), tags("--exclude-tag"), values("--name").asJava)
  }

  def withoutFilter(options: Seq[String]): Seq[String] =
    options.filterNot(word => FilterOptions.exists(option => word.startsWith(option + "=")))

  /** Translates the filters of ScalaTest, MUnit and JUnit, and ScalaTest's timeout factor, into Heddle's options. */
  def translate(words: List[String], isScalaTest: Boolean, ignore: String => Unit): List[String] = {
    val (options, rest) = words match {
      case Nil => return Nil
      case "-n" :: tags :: more if isScalaTest => (tags.split(' ').toList.map("--tag=" + _), more)
      case "-l" :: tags :: more if isScalaTest => (tags.split(' ').toList.map("--exclude-tag=" + _), more)
      case "-z" :: part :: more if isScalaTest => (List(s"--name=*$part*"), more)
      case "-t" :: name :: more if isScalaTest => (List(s"--name=$name"), more)
      case "-F" :: factor :: more if isScalaTest => (List(TimeoutFactor + factor), more)
      case ("-u" | "-h" | "-f" | "-C") :: _ :: more if isScalaTest => (Nil, more)
      case Included(tags) :: more => (List(s"--tag=$tags"), more)
      case Excluded(tags) :: more => (List(s"--exclude-tag=$tags"), more)
      case setting :: more if setting.startsWith("-Dheddle.") => (List(setting), more)
      case Harmless() :: more => (Nil, more)
      case Named(glob) :: more if glob.contains('*') =>
        (List("--name=" + glob.replace(".*", "*").replace("*.", "*")), more)
      case other :: more => ignore(other); (Nil, more)
    }
    options ++ translate(rest, isScalaTest, ignore)
  }
}
