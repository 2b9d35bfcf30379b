package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import akka.actor.Status;
import dev.heddle.harness.support.text.ObjectText;
import org.junit.jupiter.api.Test;
import scala.MatchError;
import scala.Option;
import scala.Product;
import scala.Some;
import scala.Tuple2;
import scala.collection.immutable.HashSet$;
import scala.collection.immutable.List;
import scala.collection.immutable.List$;
import scala.collection.immutable.Map$;
import scala.util.Left;

/** The text of Scala collections and case classes includes the fields of their elements. */
class ScalaTextTest {
    private static final class Item {
        private final int price;

        Item(int price) {
            this.price = price;
        }
    }

    private static List<Object> list(Object... items) {
        List<Object> list = List$.MODULE$.empty();
        for (int i = items.length - 1; i >= 0; i--) {
            list = list.$colon$colon(items[i]);
        }
        return list;
    }

    private static void assertText(String expected, Object object) {
        assertEquals(expected, ObjectText.of(object));
    }

    @Test
    void caseClasses() {
        assertText("Some(Item{price=2})", new Some<>(new Item(2)));
        assertText("None", Option.empty());
        assertText("Left(Item{price=2})", new Left<>(new Item(2)));
        assertText("(1,Item{price=2})", new Tuple2<>(1, new Item(2)));
        assertText("Success(Item{price=2})", new Status.Success(new Item(2)));
    }

    @Test
    void collections() {
        assertText("List(a, Item{price=2})", list("a", new Item(2)));
        assertText("List()", list());
        assertText("Map(b -> Item{price=2})",
                Map$.MODULE$.empty().$plus(new Tuple2<>("b", new Item(2))));
    }

    @Test
    void setsWithoutAnOrderAreSorted() {
        var set = HashSet$.MODULE$.<Object>empty();
        for (int i = 5; i > 0; i--) {
            set = set.incl(new Item(i));
        }
        assertText("HashSet(Item{price=1}, Item{price=2}, Item{price=3}, Item{price=4}, Item{price=5})", set);
    }

    @Test
    void immutableValuesAreNotCaptured() {
        List<Object> constant = list("a", new Item(2), new Some<>(1));
        assertSame(constant, ObjectText.capture(constant));
    }

    /** Fails like {@code Deploy} in Akka 2.6.0, which counts an element that it does not have. */
    private static final class Miscounted implements Product {
        @Override
        public int productArity() {
            return 1;
        }

        @Override
        public Object productElement(int index) {
            throw new MatchError(index);
        }

        @Override
        public boolean canEqual(Object other) {
            return false;
        }

        @Override
        public String toString() {
            return "Miscounted()";
        }
    }

    @Test
    void aCaseClassWhoseElementsCannotBeReadShowsItsOwnText() {
        assertText("Some(Miscounted())", new Some<>(new Miscounted()));
    }
}
