package dev.jangada.volumes.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code DatabasesTest} loads such a dump into a real server. */
@Tag("gate")
@Tag("databases")
class MysqlAccountsTest {

    private static final String TABLE = """
            DROP TABLE IF EXISTS `user`;
            CREATE TABLE `user` (
              `Host` char(255),
              `User` char(32),
              PRIMARY KEY (`Host`,`User`)
            );
            INSERT INTO `user` VALUES
            ('%','joão $1\\nUSE `mysql`;');
            """;

    private static String dump(int padding, String accounts) {
        return "-".repeat(padding) + "\nUSE `blog`;\n" + TABLE + "USE `mysql`;\n" + TABLE.replace("`user`", "`plugin`")
                + accounts + "USE `mysql2`;\n" + TABLE + "-- Dump completed";
    }

    @Test
    void onlyTheGrantTablesAreMergedWhereverABlockEnds() throws IOException {
        String merged = "-- "
                + TABLE.replace("CREATE TABLE", "CREATE TABLE IF NOT EXISTS")
                        .replace("INTO `user`", "IGNORE INTO `user` (`Host`,`User`)");
        for (int padding = (64 << 10) - dump(0, TABLE).length() - 9; padding < 64 << 10; padding += 3) {
            var loaded = new MysqlAccounts(
                    new ByteArrayInputStream(dump(padding, TABLE).getBytes(StandardCharsets.UTF_8)));

            assertThat(new String(loaded.readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo(dump(padding, merged));
        }
    }
}
