package dev.heddle.extensions.init;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MainClassTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [a.B]   | package a; @On({X.class}) class B { class C {} public static void main(String[] x) {} }
            [B]     | class A { char c = '{'; String s = "//{"; } class B { static public void main(String... x) {} }
            []      | class B { /* static void main(String[] x) {} */ static int main(String[] x) {} }
            [a.B]   | package a; class B { void main() {} }
            []      | class B { void main(Config c) {} void main(String name) {} void main(int i, String[] x) {} }
            [B]     | class B { static void main(final String x[]) {} }
            [File]  | class B { static void main() {} }~record C() {}~void main() {}
            []      | class B { static class C { public static void main(String[] x) {} } }
            [a.b.C] | package a~package b~object C {~  object D {}~  def main(x: Array[String]): Unit = {}~}
            [B, C]  | object B extends App {}~object C extends Log with App
            [B]     | object B:~  case class C()~  object D~  def main(x: Array[String]) = ()
            [B]     | object B:~  import a.{C, D}~  def main(x: Array[String]) = ()
            []      | object B:~  val c = 1~trait C:~  def main(x: Array[String]) = ()
            [C]     | object B {}~private[a] final object C extends App
            [a.run] | package a~@main def run() = ()
            []      | object B {}~class C { def main(x: Array[String]) = () }
            """)
    void topLevelMainClassesAreFound(String expected, String lines) {
        assertEquals(expected, MainClass.parse(Path.of(""), Path.of("File.java"), lines.replace('~', '\n'))
                .stream().map(MainClass::name).toList().toString());
    }
}
