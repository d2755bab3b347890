package dev.jangada.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("cli")
class LoggingTest {

    @Test
    void aRecordOfALibraryIsOneLine() {
        var record = new LogRecord(Level.WARNING, "lost {0}");
        record.setLoggerName("library.client.Session");
        record.setParameters(new Object[] {"node1"});
        record.setThrown(new IOException("reset"));
        var lines = new ArrayList<String>();

        new Logging.Lines(lines::add).publish(record);

        assertThat(lines).containsExactly("[Session] lost node1: java.io.IOException: reset");
    }
}
