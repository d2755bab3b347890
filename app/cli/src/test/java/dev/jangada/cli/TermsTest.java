package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages, help and pages use the terms that administrators know, and one for each thing. docs/design/terms.md lists them. */
@Tag("gate")
@Tag("manual")
class TermsTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));

    /** What is not written, and what is written instead. */
    private static final String[][] ENGLISH = {
        {"living cluster", "running cluster"},
        {"custom kinds?", "custom resource"},
        {"\\bclaims?\\b", "PVC"},
        {"the guide\\b", "the page, by its name"},
        {"without repetition", "deduplicated"},
        {"\\bsealed\\b", "encrypted"},
        {"\\banew\\b", "again"},
        {"\\bbeforehand\\b", "in advance"},
        {"\\bsomebody\\b|\\banybody\\b", "the role: a user, an administrator"},
        {"stands? in for|stands? in the", "is in"},
        {"hosts? of the control plane", "control plane node"},
        {"\\b(files?|data|members?|snapshots?|revisions?) of (an? )?etcd\\b", "etcd data, etcd member, etcd snapshot"},
        {"\\bfiles of (the )?hosts\\b", "host files"},
        {"\\b(runs?|releases?|variables?|inventory) of Kubespray\\b", "Kubespray run, Kubespray release"},
        {"\\bkeys of (encryption|S3|etcd)\\b", "encryption keys, S3 credentials, etcd keys"},
        {"rules of retention", "retention rules"},
        {"(?<=[,;(] ?)also (if|after|when)\\b", "even if, even after, even when"},
        {"\\b(bring\\w*|brought)( [\\w-]+){0,4} back\\b(?! up)", "restore, recover"},
        {"\\bthe (web )?pages\\b(?! (of|in|that|they|it|on|about|for)\\b)", "the web UI; for a database: its pages"},
        {"\\b(all|everything) is well\\b|\\b(went|goes|gone) well\\b", "healthy, succeeded"},
        {"(?<![-\\w./#`\\x22])(?<!upgrade )rehears\\w+\\b(?! (the|an) upgrade)", "test restore, or upgrade rehearsal"},
        {"\\b(lost|loses?|without) (its|the|a) majority\\b|\\bno majority\\b", "quorum"},
        {"\\bfolders?\\b", "directory"},
        {"\\b(few|more|fewer|no|these|those|the) rights\\b", "permissions"},
        {"\\b(does|do|did) not answer\\b", "does not respond"},
        {"\\b(leaves?|left) out\\b", "omit, skipped, excluded"},
        {"\\bthrown? away\\b", "disposable, discard"},
        {"\\bpods( \\w+){0,3} moves? away\\b", "drain"},
        {"\\bfor good\\b", "permanently"},
        {"no way to the internet", "no internet access"},
        {"\\blimited backups?\\b", "backup of selected objects"},
        {"\\b(newest|last) complete backup\\b", "newest backup with all objects"},
        {"\\b(volume|PVC|kind)s? (is|are|as|becomes?) (a )?gaps?\\b", "was not backed up, could not be read"},
    };

    private static final String[][] PORTUGUESE = {
        {"reivindica|\\bclaims?\\b", "PVC"},
        {"plano de controle|camada de gerenciamento", "control plane"},
        {"cluster vivo", "cluster em execução"},
        {"cargas? de trabalho", "workload"},
        {"\\betiquetas?\\b", "label, tag"},
        {"cifrad|cifragem", "criptografado, criptografia"},
        {"\\bcomprov", "verificar"},
        {"corromp", "danificado"},
        {"servidor(es)? d[ae] API", "API server"},
        {"hosts? do control plane", "nó do control plane"},
        {"\\b(traz|trag|troux)\\p{L}*(-\\p{L}+)?( \\p{L}+){0,4} de volta\\b", "restaurar, recuperar"},
        {"(?<!dado )(?<!dados )(?<!nada )\\b(foi|foram) perdid[oa]s?\\b", "perda de, falhou"},
        {"\\bpedem? atenção", "requer atenção"},
        {"\\b(as|das|nas) páginas web\\b", "interface web"},
        {"(?<!código[- ])\\bfontes?\\b", "origem"},
        {"\\bensai[oa]\\p{L}*", "teste de restauração"},
        {"\\bbloqueios?\\b", "lock"},
        {"\\b(o|os|do|dos|no|nos|um) diários?\\b", "journal"},
        {"\\blançador", "executável"},
        {"\\bpastas?\\b", "diretório"},
        {"\\bperd\\p{L}+ (a|da) maioria\\b", "quórum"},
        {"caminho para a internet", "acesso à internet"},
        {"\\b(o|os|do|dos|no|nos|um|ao|pelo) PVCs?\\b", "a PVC"},
        {"\\bbackups? limitados?\\b", "backup de objetos selecionados"},
        {"último backup completo|backup completo mais recente", "backup mais recente com todos os objetos"},
    };

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void onlyKnownTermsAreUsed(String language) throws IOException {
        boolean english = language.equals("en");
        var found = new ArrayList<String>();
        List<Path> texts = texts(english);
        assertThat(texts).hasSizeGreaterThan(40);
        for (Path file : texts) {
            String text = Files.readString(file);
            if (file.toString().endsWith(".properties")) {
                // Users do not see keys and comments.
                text = text.replaceAll("(?m)^(#.*|[\\w.-]+=)", "");
            }
            for (String[] term : english ? ENGLISH : PORTUGUESE) {
                Pattern.compile(term[0], Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS)
                        .matcher(text)
                        .results()
                        .map((MatchResult match) ->
                                ROOT.relativize(file) + ": \"" + match.group() + "\", better: " + term[1])
                        .forEach(found::add);
            }
        }
        assertThat(found).isEmpty();
    }

    private static List<Path> texts(boolean english) throws IOException {
        var texts = new ArrayList<Path>();
        texts.add(ROOT.resolve(english ? "README.md" : "LEIAME.md"));
        try (Stream<Path> pages = Files.list(ROOT.resolve(english ? "docs/en" : "docs/pt-BR"))) {
            pages.filter(page -> page.toString().endsWith(".md")).forEach(texts::add);
        }
        for (Path module : SourceTree.modules()) {
            Path resources = module.resolve("src/main/resources/dev/jangada");
            if (Files.isDirectory(resources)) {
                try (Stream<Path> files = Files.walk(resources)) {
                    files.filter(file -> file.getFileName()
                                    .toString()
                                    .matches("(messages|help)" + (english ? "" : "_pt_BR") + "\\.properties"))
                            .forEach(texts::add);
                }
            }
        }
        return texts;
    }
}
