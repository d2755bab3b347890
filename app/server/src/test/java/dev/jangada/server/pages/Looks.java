package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.server.browser.Tab;
import java.io.IOException;
import java.nio.file.Path;

/** Checks that a page is accessible and fits its window. With {@code -Djangada.pictures}, its pictures are in {@code target/pages}. */
final class Looks {

    static final int DESK = 1280;
    static final int PHONE = 390;

    private static final Path PICTURES = Path.of("target", "pages");

    private Looks() {}

    /**
     * Opens a page in Portuguese, whose words are longer, on a dark phone, and then in English on a light desk.
     *
     * @param address ends in {@code ?} or a parameter
     */
    static void inBothLanguages(Tab tab, String address, String name) throws IOException {
        for (boolean isEnglish : new boolean[] {false, true}) {
            String language = isEnglish ? "en" : "pt-BR";
            tab.open(address + "&lang=" + language);
            // The page of an unfinished procedure stays live.
            if (!address.contains("/hosts/recovery")) {
                tab.awaitFinished();
            }
            if (Boolean.getBoolean("jangada.pictures")) {
                at(tab, name + "-" + language, isEnglish ? PHONE : DESK, false);
            }
            at(tab, name + "-" + language, isEnglish ? DESK : PHONE, !isEnglish);
        }
    }

    static void at(Tab tab, String name, int width, boolean isDark) throws IOException {
        tab.look(width, isDark);
        String picture = name + "-" + width + (isDark ? "-dark" : "");
        tab.picture(PICTURES.resolve(picture + ".png"));
        assertThat(tab.barriers()).as(picture).isEmpty();
        assertThat(tab.isTooWide()).as(picture).isFalse();
    }
}
