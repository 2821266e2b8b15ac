package dev.quorumvip.cli.keepalived;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One line of a configuration, with the block that it opens. It records which of its words were translated; {@link Notes}
 * names all the others in comments. So a word that no reader knows cannot get lost.
 */
final class Directive {
    private final String place;
    private final List<String> words;
    private final boolean inline;
    private final List<Directive> block = new ArrayList<>();
    private final BitSet translated = new BitSet();
    private final Set<String> reasons = new LinkedHashSet<>();

    /**
     * @param place its file and line
     * @param words the keyword, and what follows it; a quoted text is one word
     * @param inline whether it follows a brace on the same line, where a list may have several entries
     */
    Directive(String place, List<String> words, boolean inline) {
        this.place = place;
        this.words = List.copyOf(words);
        this.inline = inline;
    }

    String place() {
        return place;
    }

    boolean inline() {
        return inline;
    }

    List<String> words() {
        return words;
    }

    String keyword() {
        return words.getFirst();
    }

    /** The word at this index; empty if there is none. */
    String word(int index) {
        return index < words.size() ? words.get(index) : "";
    }

    /** The lines between its braces. */
    List<Directive> block() {
        return block;
    }

    /** The lines of its block with one of these keywords. */
    List<Directive> all(String... keywords) {
        List<String> wanted = List.of(keywords);
        return block.stream().filter(line -> wanted.contains(line.keyword())).toList();
    }

    /** The last such line, which is the one that counts for keepalived. */
    Optional<Directive> last(String... keywords) {
        List<Directive> lines = all(keywords);
        for (int i = 0; i < lines.size() - 1; i++) {
            lines.get(i).explain("a later line overrides this line");
        }
        return lines.isEmpty() ? Optional.empty() : Optional.of(lines.getLast());
    }

    /** Records that the words from {@code from} up to, but without, {@code to} are translated. */
    void translated(int from, int to) {
        translated.set(from, to);
    }

    /** The word after the keyword, which both count as translated now. */
    String takeValue() {
        translated(0, 2);
        return word(1);
    }

    /** Says why words of it are not translated. */
    void explain(String reason) {
        reasons.add(reason);
    }

    /** Nothing of it or its block is translated after all. */
    void discard(String reason) {
        forget();
        explain(reason);
    }

    private void forget() {
        translated.clear();
        block.forEach(Directive::forget);
    }

    List<String> reasons() {
        return List.copyOf(reasons);
    }

    /** Whether any word of it or its block is translated. */
    boolean isTouched() {
        return !translated.isEmpty() || block.stream().anyMatch(Directive::isTouched);
    }

    /** Its own words that are not translated. The keyword of a block is translated with any of the block's lines. */
    List<String> leftOver() {
        List<String> left = new ArrayList<>();
        int first = block.stream().anyMatch(Directive::isTouched) ? 1 : 0;
        for (int i = translated.nextClearBit(first); i < words.size(); i = translated.nextClearBit(i + 1)) {
            left.add(words.get(i));
        }
        return left;
    }
}
