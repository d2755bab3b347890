package dev.jangada.lab.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** What Surefire wrote about one run of a test class. */
record Report(Path file, String className, double seconds, List<String> classPath, List<Case> cases) {

    enum Result {
        PASSED,
        FAILED,
        SKIPPED
    }

    /**
     * One execution of a test.
     *
     * @param name the method with its parameters and the number of the execution; empty for the class as a whole
     * @param reason why it was skipped, or the stack trace of its failure
     */
    record Case(String className, String name, Result result, String reason) {

        /** The same as {@link TestMethod#id()}. */
        String id() {
            return className + "." + name.replaceFirst("(?s)[(\\[{ ].*", "");
        }
    }

    /** The reports of a module that were written since then. */
    static List<Report> of(Path module, Instant since) throws IOException {
        var reports = new ArrayList<Report>();
        Path directory = module.resolve("target/surefire-reports");
        if (Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList()) {
                    if (file.getFileName().toString().matches("TEST-.*\\.xml")
                            && !Files.getLastModifiedTime(file).toInstant().isBefore(since)) {
                        reports.add(read(file));
                    }
                }
            }
        }
        return reports;
    }

    static Report read(Path file) throws IOException {
        try {
            Element suite = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
            return new Report(
                    file,
                    suite.getAttribute("name"),
                    Double.parseDouble(suite.getAttribute("time").replace(",", "")),
                    elements(suite, "property")
                            .filter(property -> property.getAttribute("name").equals("surefire.test.class.path"))
                            .flatMap(property ->
                                    Stream.of(property.getAttribute("value").split(":")))
                            .toList(),
                    elements(suite, "testcase").map(Report::caseOf).toList());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + " is not a test report", e);
        }
    }

    private static Case caseOf(Element test) {
        String className = test.getAttribute("classname");
        String name = test.getAttribute("name");
        Optional<Element> failure = Stream.concat(elements(test, "failure"), elements(test, "error"))
                .findFirst();
        if (failure.isPresent()) {
            return new Case(
                    className,
                    name,
                    Result.FAILED,
                    failure.get().getTextContent().strip());
        }
        return elements(test, "skipped")
                .findFirst()
                .map(skipped -> new Case(className, name, Result.SKIPPED, reason(skipped)))
                .orElse(new Case(className, name, Result.PASSED, ""));
    }

    /** For a test that was aborted, there may be only a stack trace. */
    private static String reason(Element skipped) {
        String text = skipped.hasAttribute("message") ? skipped.getAttribute("message") : skipped.getTextContent();
        return text.strip().lines().findFirst().orElse("skipped").replaceFirst("^[\\w.]+Exception: ", "");
    }

    private static Stream<Element> elements(Element parent, String name) {
        NodeList nodes = parent.getElementsByTagName(name);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
    }
}
