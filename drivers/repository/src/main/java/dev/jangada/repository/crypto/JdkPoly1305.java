package dev.jangada.repository.crypto;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.spec.AlgorithmParameterSpec;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/** The Poly1305 of the JDK, which has no public API. The launcher opens its package. */
final class JdkPoly1305 {

    private static final String PACKAGE = "com.sun.crypto.provider";

    /** Only on these processors does the JDK use special instructions. On others, it takes 1.6 times as long as Bouncy Castle. */
    static final boolean IS_FASTER = Cipher.class.getModule().isOpen(PACKAGE, JdkPoly1305.class.getModule())
            && (System.getProperty("os.arch").equals("aarch64") || hasIfma());

    private JdkPoly1305() {}

    private static boolean hasIfma() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("flags")).limit(1).anyMatch(flags -> flags.contains("ifma"));
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Computes the code of a text with a key of 32 bytes that is used only once. */
    static byte[] mac(byte[] key, byte[] text, int at, int length) {
        try {
            Object poly = Methods.CREATE.invoke();
            Methods.INIT.invoke(poly, new SecretKeySpec(key, "Poly1305"), (AlgorithmParameterSpec) null);
            for (int done = 0; done < length; done += KeyCiphers.PIECE) {
                Methods.UPDATE.invoke(poly, text, at + done, Math.min(KeyCiphers.PIECE, length - done));
            }
            return (byte[]) Methods.FINISH.invoke(poly);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Poly1305 takes any key of 32 bytes", e);
        }
    }

    private static final class Methods {
        static final MethodHandle CREATE;
        static final MethodHandle INIT;
        static final MethodHandle UPDATE;
        static final MethodHandle FINISH;

        static {
            try {
                Class<?> type = Class.forName(PACKAGE + ".Poly1305");
                MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
                CREATE = lookup.findConstructor(type, MethodType.methodType(void.class));
                INIT = lookup.findVirtual(
                        type, "engineInit", MethodType.methodType(void.class, Key.class, AlgorithmParameterSpec.class));
                UPDATE = lookup.findVirtual(
                        type, "engineUpdate", MethodType.methodType(void.class, byte[].class, int.class, int.class));
                FINISH = lookup.findVirtual(type, "engineDoFinal", MethodType.methodType(byte[].class));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the runtime that Jangada ships has this class", e);
            }
        }
    }
}
