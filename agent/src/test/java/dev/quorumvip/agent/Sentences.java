package dev.quorumvip.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the classes that make or read sentences. It searches the sources, because ArchUnit does not see string literals. */
final class Sentences {
    private static final Pattern COMMENT = Pattern.compile("(?sm)^\\s*/\\*.*?\\*/|^\\s*//[^\\n]*");
    private static final Pattern LOGGED_OR_THROWN = Pattern.compile("LOG\\b|log\\b|Log\\.|throw new|Exception\\(");
    private static final Pattern PHRASE = Pattern.compile("\"[^\"\\n]*[a-z]+ [a-z]+ [a-z]+ [a-z]+[^\"\\n]*\"");
    private static final String SEARCH =
            "\\.(contains|startsWith|endsWith|indexOf|lastIndexOf|split|replace\\w*|matches)\\(";
    private static final String TEXT =
            "\\b(cause|nextStep|sentence|detail|headline|advice|getMessage|reason|message|warning)(\\(\\))?\\)?";
    private static final Pattern READS = Pattern.compile(
            TEXT + "\\s*" + SEARCH + "|matcher\\([\\w.]*" + TEXT + "|" + SEARCH + "\"[^\"]*[a-z] [a-z]");

    private Sentences() {}

    /** The classes with a phrase of four words that is neither logged nor thrown. */
    static List<String> makers(Stream<Path> directories) {
        return classes(
                directories,
                source -> Stream.of(source.split(";\n", -1))
                        .anyMatch(statement ->
                                !LOGGED_OR_THROWN.matcher(statement).find()
                                        && PHRASE.matcher(statement).find()));
    }

    /** The classes that search a sentence, or search any text for a phrase. */
    static List<String> readers(Stream<Path> directories) {
        return classes(directories, READS.asPredicate());
    }

    private static List<String> classes(Stream<Path> directories, Predicate<String> source) {
        return directories
                .flatMap(Sentences::sources)
                .filter(file -> source.test(COMMENT.matcher(read(file)).replaceAll("")))
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .toList();
    }

    private static Stream<Path> sources(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
