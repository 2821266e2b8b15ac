package dev.quorumvip.cli.keepalived;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits text at white space, with the quotes and escapes of keepalived.conf(5). */
final class Words {
    private static final Pattern CHARACTER_CODE = Pattern.compile("x([0-9a-fA-F]{1,2})|([0-7]{1,3})");
    private static final String ESCAPES = "abEfnrtv";
    private static final String ESCAPED = "\007\b\033\f\n\r\t\013";

    private Words() {}

    /** @param plain whether it was written without quotes and escapes, so that a brace is a brace */
    record Word(String text, boolean plain) {
        boolean is(String punctuation) {
            return plain && text.equals(punctuation);
        }
    }

    /** A line up to the first {@code #} or {@code !} outside quotes, without the space around it. */
    static String withoutComment(String line) {
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '\\') {
                i++;
            } else if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (c == '#' || c == '!') {
                return line.substring(0, i).strip();
            }
        }
        return line.strip();
    }

    /** @param punctuation characters that are words by themselves outside quotes, unless they are part of {@code ${NAME}} */
    static List<Word> split(String text, String punctuation) {
        List<Word> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean plain = true;
        boolean inParameter = false;
        char quote = 0;
        for (int i = 0; i <= text.length(); i++) {
            boolean atEnd = i == text.length();
            char c = atEnd ? ' ' : text.charAt(i);
            if (c == '\\' && i + 1 < text.length()) {
                i = unescape(text, i + 1, word);
                plain = false;
            } else if (quote != 0 && !atEnd) {
                if (c == quote) {
                    quote = 0;
                } else {
                    word.append(c);
                }
            } else if (c == '"' || c == '\'') {
                quote = c;
                plain = false;
            } else if ((c == '{' && i > 0 && text.charAt(i - 1) == '$') || (c == '}' && inParameter)) {
                inParameter = c == '{';
                word.append(c);
            } else if (Character.isWhitespace(c) || Character.isSpaceChar(c) || punctuation.indexOf(c) >= 0) {
                if (!word.isEmpty() || !plain) {
                    words.add(new Word(word.toString(), plain));
                }
                if (punctuation.indexOf(c) >= 0) {
                    words.add(new Word(String.valueOf(c), true));
                }
                word.setLength(0);
                plain = true;
            } else {
                word.append(c);
            }
        }
        return words;
    }

    /** Appends the character of the escape that begins at {@code from}, and returns the index of the escape's end. */
    private static int unescape(String text, int from, StringBuilder word) {
        Matcher code = CHARACTER_CODE.matcher(text).region(from, text.length());
        if (code.lookingAt()) {
            word.append((char)
                    (code.group(1) != null ? Integer.parseInt(code.group(1), 16) : Integer.parseInt(code.group(2), 8)));
            return code.end() - 1;
        }
        int known = ESCAPES.indexOf(text.charAt(from));
        word.append(known < 0 ? text.charAt(from) : ESCAPED.charAt(known));
        return from;
    }
}
