package dev.jangada.kube.dump;

import dev.jangada.files.FileFormat;
import dev.jangada.files.UnfinishedDirectory;
import dev.jangada.files.UserText;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipException;

/**
 * Converts files that cannot be read directly into a temporary JSON file: YAML, UTF-16, gzip, pipes, and directories
 * with many small files. Line numbers are preserved. The temporary file has no name, so that it disappears with the
 * process.
 */
final class JsonCopy {

    private static final int BUFFER = 1 << 16;

    private final RandomAccessFile file;
    private final List<DumpFile.Part> parts = new ArrayList<>();

    private JsonCopy(RandomAccessFile file) {
        this.file = file;
    }

    /**
     * Copies files one after the other.
     *
     * @throws Problem if one cannot be read or has an unknown format
     */
    static DumpFile of(List<Path> paths) {
        RandomAccessFile file = temporary();
        var copy = new JsonCopy(file);
        boolean done = false;
        try {
            for (Path path : paths) {
                copy.add(path);
            }
            done = true;
            return new DumpFile(file, copy.parts);
        } finally {
            if (!done) {
                close(file);
            }
        }
    }

    private static RandomAccessFile temporary() {
        // Closing the directory deletes the file's name; the file stays open.
        try (var directory = UnfinishedDirectory.in(Path.of(System.getProperty("java.io.tmpdir", "/tmp")))) {
            return new RandomAccessFile(directory.path().resolve("copy.json").toFile(), "rw");
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private static void close(RandomAccessFile file) {
        try {
            file.close();
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private static Problem cannotWrite(IOException e) {
        return new Problem(
                e,
                ExitCode.FAILED,
                DumpMessage.CANNOT_COPY,
                System.getProperty("java.io.tmpdir", "/tmp"),
                FileFailure.reason(e));
    }

    private void add(Path path) {
        try (InputStream in = Files.newInputStream(path)) {
            long start = file.length();
            var out = new BufferedOutputStream(new Appended(file), BUFFER);
            copy(path, unpacked(path, new BufferedInputStream(in, BUFFER)), out);
            out.flush();
            parts.add(new DumpFile.Part(path, start, file.length()));
        } catch (CharacterCodingException e) {
            throw new Problem(ExitCode.CORRUPT, DumpMessage.NOT_UTF8, path);
        } catch (EOFException | ZipException e) {
            throw new Problem(e, ExitCode.CORRUPT, DumpMessage.BAD_GZIP, path);
        } catch (AppendFailure e) {
            throw cannotWrite(e);
        } catch (IOException e) {
            throw DumpFile.cannotRead(path, e);
        }
    }

    private static InputStream unpacked(Path path, BufferedInputStream in) throws IOException {
        return switch (FileFormat.of(in)) {
            case ZSTANDARD -> throw compressed(path, "zstd");
            case XZ -> throw compressed(path, "xz");
            case BZIP2 -> throw compressed(path, "bzip2");
            case ZIP -> throw compressed(path, "zip");
            case SEVEN_ZIP -> throw compressed(path, "7z");
            case GZIP, TEXT, BOLT, SQLITE, TAR, UNKNOWN -> FileFormat.gunzipped(in);
        };
    }

    private static Problem compressed(Path path, String how) {
        return new Problem(ExitCode.USAGE, DumpMessage.COMPRESSED, path, how);
    }

    private static void copy(Path path, InputStream in, OutputStream out) throws IOException {
        var text = new BufferedInputStream(UserText.inUtf8(in), BUFFER);
        switch (TextFormat.next(text)) {
            case JSON -> text.transferTo(out);
            case YAML -> {
                try {
                    KubeYaml.toJson(new InputStreamReader(text, StandardCharsets.UTF_8.newDecoder()), out);
                } catch (Problem notYaml) {
                    throw new Problem(ExitCode.CORRUPT, DumpMessage.NOT_YAML, path, notYaml);
                }
            }
            default -> throw new Problem(ExitCode.CORRUPT, DumpMessage.NOT_TEXT, path);
        }
    }

    /** Distinguishes write errors of the copy from read errors of the user's file. */
    private static final class AppendFailure extends IOException {
        private static final long serialVersionUID = 1;

        AppendFailure(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** Writes to the end of the copy. */
    private static final class Appended extends OutputStream {
        private final RandomAccessFile file;

        Appended(RandomAccessFile file) {
            this.file = file;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                file.seek(file.length());
                file.write(bytes, offset, length);
            } catch (IOException e) {
                throw new AppendFailure(e);
            }
        }
    }
}
