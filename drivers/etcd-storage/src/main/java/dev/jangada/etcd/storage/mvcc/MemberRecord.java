package dev.jangada.etcd.storage.mvcc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member of an etcd cluster, as stored in its files.
 *
 * @param id the member's ID; unsigned
 * @param name its name; empty until it has started once
 * @param peerUrls the URLs for other members
 * @param clientUrls the URLs for clients; empty until it has started once
 * @param learner whether it is a learner, without a vote
 */
public record MemberRecord(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {

    private static final JsonFactory JSON = new JsonFactory();

    /** Returns the ID as etcd writes it: hexadecimal, without leading zeros. */
    public String hexId() {
        return Long.toHexString(id);
    }

    /** Parses a member's JSON; null if it is invalid. */
    public static @Nullable MemberRecord parse(byte[] json) {
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            long id = 0;
            String name = "";
            List<String> peers = List.of();
            List<String> clients = List.of();
            boolean learner = false;
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String field = parser.currentName();
                JsonToken value = parser.nextToken();
                switch (field) {
                    case "id" -> id = id(parser);
                    case "name" -> name = parser.getText();
                    case "peerURLs" -> peers = texts(parser, value);
                    case "clientURLs" -> clients = texts(parser, value);
                    case "isLearner" -> learner = value == JsonToken.VALUE_TRUE;
                    default -> parser.skipChildren();
                }
            }
            return parser.currentToken() == JsonToken.END_OBJECT
                    ? new MemberRecord(id, name, peers, clients, learner)
                    : null;
        } catch (IOException notJson) {
            return null;
        }
    }

    /** Loading Jackson's parser for large numbers would take 15 ms. */
    private static long id(JsonParser parser) throws IOException {
        return parser.hasToken(JsonToken.VALUE_NUMBER_INT)
                ? new BigInteger(parser.getText()).longValue()
                : parser.getLongValue();
    }

    private static List<String> texts(JsonParser parser, JsonToken value) throws IOException {
        var texts = new ArrayList<String>();
        if (value == JsonToken.START_ARRAY) {
            while (parser.nextToken() == JsonToken.VALUE_STRING) {
                texts.add(parser.getText());
            }
        }
        return List.copyOf(texts);
    }

    public byte[] json() {
        var out = new ByteArrayOutputStream();
        try (JsonGenerator generator = JSON.createGenerator(out)) {
            generator.writeStartObject();
            generator.writeFieldName("id");
            generator.writeNumber(new BigInteger(Long.toUnsignedString(id)));
            write(generator, "peerURLs", peerUrls);
            if (learner) {
                generator.writeBooleanField("isLearner", true);
            }
            if (!name.isEmpty()) {
                generator.writeStringField("name", name);
            }
            if (!clientUrls.isEmpty()) {
                write(generator, "clientURLs", clientUrls);
            }
            generator.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private static void write(JsonGenerator generator, String field, List<String> texts) throws IOException {
        generator.writeArrayFieldStart(field);
        for (String text : texts) {
            generator.writeString(text);
        }
        generator.writeEndArray();
    }
}
