package dev.jangada.repository;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The types of libraries stay where they belong, and packages depend in one direction. */
@Tag("gate")
@Tag("repository")
class RepositoryPackagesTest {

    private static final String MODULE = "dev.jangada.repository";

    private final JavaClasses classes = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(MODULE);

    private void only(String home, String library) {
        noClasses()
                .that()
                .resideOutsideOfPackage(MODULE + home)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .check(classes);
    }

    @Test
    void librariesStayInTheirPackages() {
        only(".backend.s3", "software.amazon..");
        only(".backend.rest", "org.apache.hc..");
        only(".crypto", "org.bouncycastle..");
        only(".format", "com.github.luben..");
        noClasses()
                .that()
                .resideOutsideOfPackages(MODULE + ".crypto", MODULE + ".format", MODULE + ".backend.rest")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.fasterxml..")
                .check(classes);
    }

    @Test
    void lowerPackagesDoNotKnowHigherOnes() {
        String[] order = {
            "damage",
            "messages",
            "backend",
            "crypto",
            "chunk",
            "format",
            "documents",
            "index",
            "lock",
            "record",
            "read",
            "write",
            "copy"
        };
        for (int i = 0; i < order.length; i++) {
            for (int j = i + 1; j < order.length; j++) {
                noClasses()
                        .that()
                        .resideInAPackage(MODULE + "." + order[i] + "..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage(MODULE + "." + order[j] + "..")
                        .check(classes);
            }
        }
        noClasses()
                .that()
                .resideOutsideOfPackage(MODULE)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(MODULE)
                .check(classes);
    }
}
