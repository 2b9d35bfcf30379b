package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.extensions.trials.script.Script;
import java.util.List;
import java.util.Optional;

/** A serial run that has completed, and that an outcome may be compared with. */
record Reference(Script script, Transcript run) {
    /** Returns the requests of a serial order. */
    List<Slot> slots() {
        return SerialOrders.slotsOf(script);
    }

    /** Returns the exchange of a request, unless this order leaves it out. */
    Optional<Exchange> exchangeOf(Slot slot) {
        int position = slots().indexOf(slot);
        return position < 0 ? Optional.empty() : Optional.of(run.compared().get(position));
    }

    /** Returns the exchanges of some requests, as far as this order has them. */
    List<Exchange> exchangesOf(List<Slot> slots) {
        return slots.stream().flatMap(slot -> exchangeOf(slot).stream()).toList();
    }
}
