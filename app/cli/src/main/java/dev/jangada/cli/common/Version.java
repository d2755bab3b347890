package dev.jangada.cli.common;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** The versions of Jangada and of the Java runtime, and the commit of the build. */
public final class Version implements IVersionProvider {

    /** The version of Jangada. */
    public static String text() {
        var properties = new Properties();
        try (var in = Objects.requireNonNull(Version.class.getResourceAsStream("version.properties"))) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version", "");
    }

    @Override
    public String[] getVersion() {
        // The launcher knows it; classes that were only compiled have none.
        String built = System.getProperty("jangada.built", "");
        return new String[] {
            "jangada " + text() + (built.isEmpty() ? "" : " (" + built + ")") + " with Java " + Runtime.version()
        };
    }
}
