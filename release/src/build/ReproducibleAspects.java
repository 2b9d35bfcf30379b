import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A step of the release that makes the output of AspectJ's compiler the same on all machines. The compiler writes the
 * absolute path of the source into each aspect, and lists the aspects in the order of the file system.
 */
public final class ReproducibleAspects {
    private static final int MAGIC_AND_VERSION_BYTES = 8;

    private ReproducibleAspects() {}

    /** Rewrites class files and lists of aspects. The first argument is the module's folder, the rest are the files. */
    public static void main(String[] arguments) throws IOException {
        for (String name : List.of(arguments).subList(1, arguments.length)) {
            Path file = Path.of(name);
            if (name.endsWith(".class")) {
                Files.write(file, withoutFolder(Files.readAllBytes(file), arguments[0] + "/"));
            } else {
                Files.write(file, withSortedAspects(Files.readAllLines(file)));
            }
        }
    }

    private static List<String> withSortedAspects(List<String> lines) {
        Predicate<String> isAspect = line -> line.startsWith("<aspect ");
        Iterator<String> sorted = lines.stream().filter(isAspect).sorted().iterator();
        return lines.stream().map(line -> isAspect.test(line) ? sorted.next() : line).toList();
    }

    /**
     * Removes a folder from the texts of the constant pool (JVMS 4.4). A bytecode library would renumber the constants,
     * which would break the references in AspectJ's own attributes.
     */
    private static byte[] withoutFolder(byte[] classFile, String folder) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(in.readNBytes(MAGIC_AND_VERSION_BYTES));
        int count = in.readUnsignedShort();
        out.writeShort(count);
        for (int index = 1; index < count; index++) {
            int tag = in.readUnsignedByte();
            out.writeByte(tag);
            switch (tag) {
                case 1 -> out.writeUTF(in.readUTF().replace(folder, ""));
                case 7, 8, 16, 19, 20 -> out.write(in.readNBytes(2));
                case 15 -> out.write(in.readNBytes(3));
                case 3, 4, 9, 10, 11, 12, 17, 18 -> out.write(in.readNBytes(4));
                case 5, 6 -> {
                    // A long or a double takes two entries.
                    out.write(in.readNBytes(8));
                    index++;
                }
                default -> throw new IOException("unknown tag of a constant: " + tag);
            }
        }
        in.transferTo(out);
        return bytes.toByteArray();
    }
}
