package dev.heddle.loading;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.aspectj.apache.bcel.Repository;
import org.aspectj.apache.bcel.classfile.JavaClass;
import org.aspectj.apache.bcel.util.ClassLoaderRepository;
import org.aspectj.bridge.AbortException;
import org.aspectj.bridge.IMessage;
import org.aspectj.bridge.IMessageHandler;
import org.aspectj.weaver.ReferenceType;
import org.aspectj.weaver.ReferenceTypeDelegate;
import org.aspectj.weaver.ResolvedType;
import org.aspectj.weaver.bcel.BcelWeaver;
import org.aspectj.weaver.bcel.BcelWorld;
import org.aspectj.weaver.bcel.Utility;
import org.aspectj.weaver.tools.WeavingAdaptor;

/**
 * AspectJ's weaver for one classpath, without an agent, a cache or configuration files. Only the
 * {@link WeaverLoader} may load it.
 *
 * <p>It extends the plain adaptor rather than AspectJ's {@code ClassLoaderWeavingAdaptor}, which resolves types by
 * loading them, and defines classes through {@code Unsafe}, so that new JDKs print a warning.
 */
public final class LoadTimeWeaver extends WeavingAdaptor implements BiFunction<String, byte[], byte[]> {

    static {
        // BCEL's default repository first lists all JDK classes, which takes half a second.
        Repository.setRepository(new ClassLoaderRepository(LoadTimeWeaver.class.getClassLoader()));
    }

    private final Function<String, byte[]> classBytes;

    /**
     * @param aspects the aspects' class names
     * @param classBytes returns the unwoven bytes of a class by internal name, or null
     * @param generated receives the classes that weaving adds, by dotted name
     */
    public LoadTimeWeaver(
            List<String> aspects, Function<String, byte[]> classBytes, BiConsumer<String, byte[]> generated) {
        this.classBytes = classBytes;
        this.generatedClassHandler = (name, original, woven) -> generated.accept(name, woven);
        createMessageHandler();
        setMessageHandler(new ThrowingHandler());
        bcelWorld = new WeaverWorld(getMessageHandler());
        // Third-party classes refer to missing types. Weaver errors are reported at any lint level.
        bcelWorld.getLint().loadDefaultProperties();
        bcelWorld.getLint().setAll("ignore");
        bcelWorld.setBehaveInJava5Way(true);
        weaver = new BcelWeaver(bcelWorld);
        // Despite the name, true disables reweaving, so a woven class does not embed the original.
        weaver.setReweavableMode(true);
        aspects.forEach(weaver::addLibraryAspect);
        weaver.prepareForWeave();
        enable();
    }

    /**
     * Returns the woven bytes, or null if the class did not change. A class may change even if no advice applies in it.
     */
    @Override
    public synchronized byte[] apply(String className, byte[] bytes) {
        try {
            return weaveClass(className, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The types that the weaver knows. They are held strongly, because dropping weakly referenced types loses join
     * points.
     */
    private final class WeaverWorld extends BcelWorld {

        WeaverWorld(IMessageHandler messages) {
            super(LoadTimeWeaver.class.getClassLoader(), messages, null);
        }

        @Override
        protected ReferenceTypeDelegate resolveDelegate(ReferenceType type) {
            byte[] bytes = classBytes.apply(type.getName().replace('.', '/'));
            if (bytes == null) {
                return null;
            }
            JavaClass parsed = Utility.makeJavaClass(type.getName(), bytes);
            return buildBcelDelegate(type, parsed, false, false);
        }

        @Override
        protected boolean isExpendable(ResolvedType type) {
            return false;
        }
    }

    /** A handler that turns the weaver's warnings and errors into exceptions, and ignores other messages. */
    private static final class ThrowingHandler implements IMessageHandler {

        @Override
        public boolean handleMessage(IMessage message) {
            if (isIgnoring(message.getKind())) {
                return true;
            }
            if (message.getThrown() != null) {
                throw new AbortException(message);
            }
            throw new IllegalStateException(message.getMessage()
                    + (message.getSourceLocation() == null ? "" : " (at " + message.getSourceLocation() + ")"));
        }

        @Override
        public boolean isIgnoring(IMessage.Kind kind) {
            return kind.compareTo(IMessage.WARNING) < 0;
        }

        @Override
        public void dontIgnore(IMessage.Kind kind) {}

        @Override
        public void ignore(IMessage.Kind kind) {}
    }
}
