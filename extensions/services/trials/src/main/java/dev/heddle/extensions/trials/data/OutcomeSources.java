package dev.heddle.extensions.trials.data;

import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.harness.support.text.ObjectDocument;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.system.service.FakeListener;
import dev.heddle.system.service.ServiceCalls;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The services whose data is part of one execution's outcome, and the calls to its fakes. */
@NullMarked
public abstract class OutcomeSources implements FakeListener {
    private final CallLog calls;
    private final List<OutcomeSource> ofServices = new ArrayList<>();
    private final PartnerCalls toFakes = new PartnerCalls();

    protected OutcomeSources(CallLog calls) {
        this.calls = calls;
    }

    /** Makes a service's data part of the outcome in this execution. Returns false if no outcomes are compared. */
    public static boolean add(ServiceContext context, OutcomeSource source) {
        if (context instanceof ServiceCalls services
                && services.listener().orElse(null) instanceof OutcomeSources all) {
            all.ofServices.add(source);
            return true;
        }
        return false;
    }

    protected final List<OutcomeSource> all() {
        return Stream.concat(ofServices.stream(), Stream.of(toFakes)).toList();
    }

    @Override
    public final Consumer<@Nullable Object> calling(Service<?> fake, Method method, Object @Nullable [] arguments) {
        String name = Unsimulated.call(() -> fake + "." + method.getName());
        Object before = fieldsOf(fake);
        return result -> {
            // A call that throws or returns false was refused. Correct code repeats those, as with compare-and-set.
            if (!Boolean.FALSE.equals(result)) {
                Object after = fieldsOf(fake);
                Unsimulated.run(() -> toFakes.add(new PartnerCalls.FakeMethod(fake.toString(), method),
                        documentOf(name, arguments), !after.equals(before), calls.request()));
            }
        };
    }

    private static Map<String, Object> fieldsOf(Service<?> service) {
        return Unsimulated.call(() -> ObjectDocument.ofFields(service.state()));
    }

    private static Map<String, Object> documentOf(String method, Object @Nullable [] arguments) {
        Map<String, Object> document = new TreeMap<>(Map.of("", method));
        for (int i = 0; arguments != null && i < arguments.length; i++) {
            document.put("argument " + (i + 1), ObjectDocument.of(arguments[i]));
        }
        return document;
    }
}
