package dev.jangada.kube.model.yaml;

import java.io.Reader;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;

/**
 * Makes SnakeYAML 2.7 accept a tab between a colon and its value, as libyaml and kubectl do. Tabs in the indentation stay
 * an error, because their width is undefined.
 *
 * <p>SnakeYAML uses {@link #peek(int)} to skip spaces, {@link #peek()} to count the indentation of a block, and
 * {@link #prefixForward} for the content of texts, so tabs there are not changed.
 */
public final class YamlCharacters extends YamlWindow {

    /** The state at the beginning of a line. */
    private static final int NOTHING = -1;

    private static final int WORD = 'w';

    /** The last character of this line that is not blank, or {@link #WORD} for more than one. */
    private int last = NOTHING;

    /** The number of open brackets and braces. */
    private int flow;

    public YamlCharacters(Reader text) {
        super(text);
    }

    /** Creates the parser of this text. */
    public Parser parser() {
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        return new ParserImpl(this, options);
    }

    @Override
    public int peek(int index) {
        int c = super.peek(index);
        return c == '\t' && separates() ? ' ' : c;
    }

    /** Source: libyaml, scanner.c, yaml_parser_scan_to_next_token: not where a new key may begin. */
    private boolean separates() {
        return flow > 0 || (last != NOTHING && last != '-' && last != '?');
    }

    @Override
    public void forward(int length) {
        int c = super.peek();
        switch (c) {
            case ' ', '\t' -> {}
            // Only a comment begins this way.
            case '#' -> valueEnded();
            case '\n', '\r', 0x85, 0x2028, 0x2029 -> last = NOTHING;
            default -> {
                last = length == 1 ? c : WORD;
                flow += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
            }
        }
        super.forward(length);
    }

    @Override
    public String prefixForward(int length) {
        if (length > 0) {
            last = WORD;
        }
        return super.prefixForward(length);
    }
}
