package dev.jangada.repository.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.jangada.repository.damage.DamageMessage;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the nodes of a tree one by one, in stored order, without keeping them: a directory can have hundreds of
 * thousands.
 */
public final class TreeReader {

    private static final JsonFactory JSON = new JsonFactory();

    private final JsonParser parser;
    private boolean inNodes;
    private boolean ended;
    /** Cached, because neighbouring nodes often have the same time, and every node has three. */
    private String lastTimeText = "";

    private Instant lastTime = Instant.EPOCH;

    /**
     * Creates a reader for the content of a tree blob.
     *
     * @throws MalformedException if its first bytes are not those of a tree
     */
    public TreeReader(byte[] bytes) throws MalformedException {
        try {
            parser = JSON.createParser(bytes);
            expect(parser.nextToken(), JsonToken.START_OBJECT);
        } catch (IOException e) {
            throw malformed(e);
        }
    }

    /**
     * Creates a reader for JSON that is too large to keep in memory. The stream is closed at the end of the tree.
     *
     * @throws MalformedException if its first bytes are not those of a tree
     */
    public TreeReader(InputStream json) throws MalformedException {
        try {
            parser = JSON.createParser(json);
            expect(parser.nextToken(), JsonToken.START_OBJECT);
        } catch (IOException e) {
            throw malformed(e);
        }
    }

    /** Returns the next node; empty at the end. */
    public Optional<Node> next() throws MalformedException {
        return next(_ -> true, false);
    }

    /** Returns the next directory or node with a wanted name, and passes over the others without parsing them; empty at the end. */
    public Optional<Node> nextDirectoryOr(Predicate<String> isWanted) throws MalformedException {
        return next(isWanted, true);
    }

    /**
     * Skips to the node with a name; empty if it is not among the remaining ones.
     *
     * @param name as {@link Node} has it
     */
    public Optional<Node> find(String name) throws MalformedException {
        return next(name::equals, false);
    }

    private Optional<Node> next(Predicate<String> isWanted, boolean withDirectories) throws MalformedException {
        try {
            while (!ended) {
                if (!inNodes) {
                    enter();
                } else if (parser.nextToken() == JsonToken.START_OBJECT) {
                    Node node = node(isWanted, withDirectories);
                    if (node != null) {
                        return Optional.of(node);
                    }
                } else {
                    expect(parser.currentToken(), JsonToken.END_ARRAY);
                    inNodes = false;
                }
            }
            return Optional.empty();
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            throw malformed(e);
        }
    }

    /** Moves into the list of nodes, or to the end. */
    private void enter() throws IOException {
        if (parser.nextToken() != JsonToken.FIELD_NAME) {
            expect(parser.currentToken(), JsonToken.END_OBJECT);
            ended = true;
            parser.close();
            return;
        }
        boolean isNodes = parser.currentName().equals("nodes");
        JsonToken value = parser.nextToken();
        if (isNodes && value != JsonToken.VALUE_NULL) {
            expect(value, JsonToken.START_ARRAY);
            inNodes = true;
        } else {
            parser.skipChildren();
        }
    }

    /** Returns null for a node that is not wanted. */
    private @Nullable Node node(Predicate<String> isWanted, boolean withDirectories)
            throws IOException, MalformedException {
        boolean isNamed = true;
        String name = "";
        String type = "";
        String user = "";
        String group = "";
        String target = "";
        long mode = 0;
        long uid = 0;
        long gid = 0;
        long inode = 0;
        long deviceId = 0;
        long links = 0;
        long size = 0;
        Instant modified = Instant.EPOCH;
        Instant accessed = Instant.EPOCH;
        Instant changed = Instant.EPOCH;
        byte[] rawTarget = {};
        List<Id> content = List.of();
        Optional<Id> subtree = Optional.empty();
        List<ExtendedAttribute> extended = List.of();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            if (parser.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            switch (field) {
                case "name" -> {
                    name = NodeName.unquote(parser.getText());
                    isNamed = isWanted.test(name);
                    if (!isNamed && !withDirectories) {
                        passOver();
                        return null;
                    }
                }
                case "type" -> {
                    type = parser.getText();
                    if (!isNamed && NodeType.of(type) != NodeType.DIRECTORY) {
                        passOver();
                        return null;
                    }
                }
                case "mode" -> mode = parser.getLongValue();
                case "mtime" -> modified = time();
                case "atime" -> accessed = time();
                case "ctime" -> changed = time();
                case "uid" -> uid = parser.getLongValue();
                case "gid" -> gid = parser.getLongValue();
                case "user" -> user = parser.getText();
                case "group" -> group = parser.getText();
                case "inode" -> inode = unsigned();
                case "device_id" -> deviceId = unsigned();
                case "extended_attributes" -> extended = extendedAttributes();
                case "links" -> links = unsigned();
                case "size" -> size = parser.getLongValue();
                case "linktarget" -> target = parser.getText();
                case "linktarget_raw" -> rawTarget = Base64.getDecoder().decode(parser.getText());
                case "content" -> content = ids();
                case "subtree" -> subtree = Optional.of(Id.parse(parser.getText()));
                default -> parser.skipChildren();
            }
        }
        var attributes = new NodeAttributes(
                NodeAttributes.permissions(mode), modified, accessed, changed, (int) uid, (int) gid, user, group);
        String link = rawTarget.length == 0 ? target : NodeName.of(rawTarget);
        return new Node(
                name, NodeType.of(type), attributes, inode, links, size, link, content, subtree, deviceId, extended);
    }

    private List<ExtendedAttribute> extendedAttributes() throws IOException {
        expect(parser.currentToken(), JsonToken.START_ARRAY);
        var all = new ArrayList<ExtendedAttribute>();
        while (parser.nextToken() == JsonToken.START_OBJECT) {
            String name = "";
            byte[] value = {};
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String field = parser.currentName();
                if (parser.nextToken() != JsonToken.VALUE_STRING) {
                    parser.skipChildren();
                } else if (field.equals("name")) {
                    name = parser.getText();
                } else if (field.equals("value")) {
                    value = Base64.getDecoder().decode(parser.getText());
                }
            }
            all.add(ExtendedAttribute.of(name, value));
        }
        return all;
    }

    private void passOver() throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            parser.nextToken();
            parser.skipChildren();
        }
    }

    private List<Id> ids() throws IOException {
        expect(parser.currentToken(), JsonToken.START_ARRAY);
        var ids = new ArrayList<Id>(1);
        while (parser.nextToken() == JsonToken.VALUE_STRING) {
            ids.add(Id.parse(parser.getText()));
        }
        return ids;
    }

    private Instant time() throws IOException {
        String text = parser.getText();
        if (!text.equals(lastTimeText)) {
            lastTime = Timestamps.parse(text);
            lastTimeText = text;
        }
        return lastTime;
    }

    private long unsigned() throws IOException {
        return Long.parseUnsignedLong(parser.getText());
    }

    private static void expect(@Nullable JsonToken found, JsonToken wanted) throws IOException {
        if (found != wanted) {
            throw new IOException(found + " where " + wanted + " should be");
        }
    }

    private static MalformedException malformed(Exception e) {
        return new MalformedException(e, DamageMessage.NOT_A_TREE);
    }
}
