package dev.jangada.settings;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The YAML library stays where it belongs, and packages depend in one direction. */
@Tag("gate")
@Tag("setup")
class SettingsPackagesTest {

    private static final String PACKAGE = "dev.jangada.settings";

    private final JavaClasses classes = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(PACKAGE);

    @Test
    void theLibraryStaysInItsPackage() {
        noClasses()
                .that()
                .resideOutsideOfPackage(PACKAGE + ".yaml")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.yaml..", "com.fasterxml.jackson.dataformat..")
                .check(classes);
    }

    @Test
    void lowerPackagesDoNotKnowHigherOnes() {
        String[] order = {".messages", ".yaml", ".table", ""};
        for (int i = 0; i < order.length; i++) {
            for (int j = i + 1; j < order.length; j++) {
                noClasses()
                        .that()
                        .resideInAPackage(PACKAGE + order[i])
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage(PACKAGE + order[j])
                        .check(classes);
            }
        }
    }
}
