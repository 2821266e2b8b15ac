package dev.quorumvip.agent.net.rest;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The Javadoc of the REST API's types as plain text, read by the JDK's compiler. */
final class ApiJavadoc {
    private static final Path SOURCES = Path.of("../agent-api/src/main/java/dev/quorumvip/api");

    /** By the simple name of a type, or by {@code Type.member}. */
    private final Map<String, String> texts = new HashMap<>();

    ApiJavadoc() throws IOException {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8);
                Stream<Path> sources = Files.list(SOURCES)) {
            JavacTask task = (JavacTask) javac.getTask(
                    null,
                    files,
                    null,
                    List.of("-proc:none"),
                    null,
                    files.getJavaFileObjectsFromPaths(sources.toList()));
            for (CompilationUnitTree unit : task.parse()) {
                unit.getTypeDecls().forEach(type -> read(DocTrees.instance(task), new TreePath(unit), type, ""));
            }
        }
    }

    @Nullable
    String of(Class<?> type) {
        return texts.get(type.getSimpleName());
    }

    /** @param member a record's component or method */
    @Nullable
    String of(Class<?> type, String member) {
        return texts.get(type.getSimpleName() + "." + member);
    }

    private void read(DocTrees trees, TreePath parent, Tree tree, String outer) {
        TreePath path = new TreePath(parent, tree);
        DocCommentTree comment = trees.getDocCommentTree(path);
        if (comment == null) {
            return;
        }
        if (tree instanceof MethodTree method) {
            texts.putIfAbsent(outer + "." + method.getName(), plain(comment.getFullBody()));
        } else if (tree instanceof ClassTree type) {
            String name = type.getSimpleName().toString();
            texts.put(name, plain(comment.getFullBody()));
            for (DocTree tag : comment.getBlockTags()) {
                if (tag instanceof ParamTree component) {
                    texts.put(name + "." + component.getName(), plain(component.getDescription()));
                }
            }
            type.getMembers().forEach(member -> read(trees, path, member, name));
        }
    }

    private static String plain(List<? extends DocTree> parts) {
        return parts.stream()
                .map(part -> switch (part) {
                    case LiteralTree code -> code.getBody().getBody();
                    case LinkTree link -> link.getReference().getSignature().replaceFirst(".*#", "");
                    case TextTree text -> text.getBody();
                    default -> "";
                })
                .collect(Collectors.joining())
                .replaceAll("\\s+", " ");
    }
}
