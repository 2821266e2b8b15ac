import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;

/**
 * usage: java bin/lib/FitLibraries.java DIRECTORY
 *
 * <p>Makes the libraries in DIRECTORY fit for the agent:
 *
 * <ul>
 *   <li>What the agent does not use of Ratis' libraries is left out: gRPC, most of Netty, what both have for other systems, and
 *       packages of Guava and Protobuf that nothing refers to. The JVM keeps the table of contents of each jar in memory.
 *   <li>The same goes for JNA's libraries for other systems, and for pcap4j's decoders: the agent reads frames itself.
 *   <li>Class files of old formats are brought to Java 8's, with the types at each branch that it asks for since Java 6 (JVMS
 *       §4.10.1). The JVM's ahead-of-time cache takes no older ones, so that they would be parsed and verified at each start. The
 *       code in them stays what it is.
 * </ul>
 *
 * <p>A jar that is fit is left alone.
 */
final class FitLibraries {
    /** The first format that the cache takes is Java 6's; from Java 7's on nothing falls back on the former verifier. */
    private static final int OLDEST = ClassFile.JAVA_8_VERSION;

    private static final int MAJOR_VERSION_AT = 6;

    private static final String BUNDLED = "org/apache/ratis/thirdparty/";

    /** Jars, what is left out of them, and whether they have old class files. */
    private enum Library {
        RATIS(
                "ratis-thirdparty-misc-*.jar",
                "META-INF/native/.*|META-INF/services/.*\\.io\\.grpc\\..*|" + BUNDLED
                        + "(com/codahale|com/google/(gson|thirdparty|common/(eventbus|graph|reflect)|protobuf/(compiler|util))"
                        + "|io/grpc|io/netty/(bootstrap|channel|handler|internal|resolver|util/collection))/.*",
                false),
        PCAP4J(
                "pcap4j-core-*.jar",
                "org/pcap4j/packet/(namednumber/)?(Arp|Dns|Dot1|Gtp|Icmp|Ip|Ppp|Radiotap|Sctp|Ssh2|Tcp|Udp).*",
                false),
        JNA("jna-*.jar", "com/sun/jna/(?!linux-(x86-64|aarch64)/)[^/]+/.*\\.(so|a|dll|jnilib)", false),
        PICOCLI("picocli-*.jar", "", true);

        private final String jars;
        private final String leftOut;
        private final boolean old;

        Library(String jars, String leftOut, boolean old) {
            this.jars = jars;
            this.leftOut = leftOut;
            this.old = old;
        }
    }

    private FitLibraries() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1) {
            System.err.println("usage: java bin/lib/FitLibraries.java DIRECTORY");
            System.exit(2);
        }
        for (Library library : Library.values()) {
            Pattern leftOut = Pattern.compile(library.leftOut);
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(arguments[0]), library.jars)) {
                for (Path jar : jars) {
                    fit(jar, leftOut, library.old);
                }
            }
        }
    }

    private static void fit(Path jar, Pattern leftOut, boolean old) throws IOException {
        Path fitted = jar.resolveSibling(jar.getFileName() + ".new");
        int changed;
        try (JarFile in = new JarFile(jar.toFile())) {
            List<JarEntry> entries = in.stream().toList();
            if (!old && entries.stream().map(JarEntry::getName).noneMatch(leftOut.asMatchPredicate())) {
                return;
            }
            changed = write(in, entries, fitted, leftOut, old);
        }
        if (changed == 0) {
            Files.delete(fitted);
        } else {
            Files.move(fitted, jar, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            System.out.println(jar.getFileName() + ": " + changed + " files left out or brought to the format of Java 8");
        }
    }

    /** Returns how many files it has left out or updated. */
    private static int write(JarFile in, List<JarEntry> entries, Path fitted, Pattern leftOut, boolean old) throws IOException {
        int changed = 0;
        try (URLClassLoader classes = new URLClassLoader(new URL[] {Path.of(in.getName()).toUri().toURL()});
                OutputStream file = Files.newOutputStream(fitted);
                JarOutputStream out = new JarOutputStream(file)) {
            ClassFile format = ClassFile.of(
                    StackMapsOption.GENERATE_STACK_MAPS,
                    ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(classes)));
            for (JarEntry entry : entries) {
                if (leftOut.matcher(entry.getName()).matches()) {
                    changed++;
                    continue;
                }
                byte[] bytes = in.getInputStream(entry).readAllBytes();
                if (old && entry.getName().endsWith(".class") && Byte.toUnsignedInt(bytes[MAJOR_VERSION_AT + 1]) < OLDEST) {
                    bytes = updated(format, bytes);
                    changed++;
                }
                JarEntry next = new JarEntry(entry.getName());
                next.setTime(entry.getTime());
                out.putNextEntry(next);
                out.write(bytes);
                out.closeEntry();
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return changed;
    }

    private static byte[] updated(ClassFile format, byte[] bytes) {
        ClassModel old = format.parse(bytes);
        return format.build(old.thisClass().asSymbol(), next -> {
            next.withVersion(OLDEST, 0);
            old.forEach(element -> {
                if (!(element instanceof ClassFileVersion)) {
                    next.with(element);
                }
            });
        });
    }
}
