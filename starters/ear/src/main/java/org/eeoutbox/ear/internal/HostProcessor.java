package org.eeoutbox.ear.internal;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.annotation.processing.SupportedOptions;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;
import javax.tools.StandardLocation;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Adds the classes that host the outbox to the module that holds its persistence unit.
 *
 * <p>A unit in an EJB jar is visible only to that jar's components (Jakarta Persistence 3.1, section 8.2.2), and a jar in
 * an EAR's lib directory is no EJB module. So the EntityManager and the relay's EJB have to be declared in the
 * application's own jar.
 */
@NullMarked
@SupportedAnnotationTypes("*")
@SupportedOptions(HostProcessor.UNIT_OPTION)
public final class HostProcessor extends AbstractProcessor {
    static final String UNIT_OPTION = "outbox.unit";

    private static final String PACKAGE = "org.eeoutbox.generated";
    private static final String DESCRIPTOR = "META-INF/persistence.xml";
    private static final String MAPPING_FILE = "META-INF/outbox-orm.xml";

    private static final String BEANS = """
            /** Shows this module's beans to the outbox. */
            @jakarta.enterprise.context.ApplicationScoped
            public class OutboxBeans extends org.eeoutbox.jpa.wiring.ModuleBeans {
                /** For the container. */
                public OutboxBeans() {}
            }
            """;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String RESOURCES = """
            /** Passes this module's persistence unit to the outbox. */
            @jakarta.enterprise.context.Dependent
            public class OutboxResources extends org.eeoutbox.jpa.wiring.ModuleResources {
                @jakarta.persistence.PersistenceContext(unitName = %s)
                private jakarta.persistence.EntityManager em;

                /** For the container. */
                public OutboxResources() {}

                @Override
                public jakarta.persistence.EntityManager entityManager() {
                    return em;
                }
            }
            """;

    private static final String RELAY = """
            /** Runs the outbox's relay in this module. */
            @jakarta.ejb.Singleton
            @jakarta.ejb.Startup
            @jakarta.ejb.ConcurrencyManagement(jakarta.ejb.ConcurrencyManagementType.BEAN)
            @jakarta.ejb.TransactionManagement(jakarta.ejb.TransactionManagementType.BEAN)
            public class OutboxRelay extends org.eeoutbox.relay.ejb.RelayTimer {
                /** For the container. */
                public OutboxRelay() {}
            }
            """;

    private boolean done;

    /** For the compiler. */
    public HostProcessor() {}

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        if (!done) {
            done = true;
            try {
                generate();
            } catch (IOException | SAXException | ParserConfigurationException e) {
                error("Cannot read " + DESCRIPTOR + " or write the package " + PACKAGE + ": " + e.getMessage());
            }
        }
        return false;
    }

    private void generate() throws IOException, SAXException, ParserConfigurationException {
        String option = processingEnv.getOptions().get(UNIT_OPTION);
        List<String> units = option == null ? unitsWithOutbox() : List.of(option);
        if (units.size() > 1) {
            error("The persistence units " + units + " all include the outbox. Keep <mapping-file>" + MAPPING_FILE
                    + "</mapping-file> in only one of them.");
        } else if (!units.isEmpty()) {
            write("OutboxBeans", BEANS);
            write(
                    "OutboxResources",
                    RESOURCES.formatted(processingEnv.getElementUtils().getConstantExpression(units.get(0))));
            write("OutboxRelay", RELAY);
        }
    }

    /** Maven copies the resources before it compiles. A module that merely depends on the EJB jar finds none. */
    private List<String> unitsWithOutbox() throws IOException, SAXException, ParserConfigurationException {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        NodeList files;
        try (InputStream in = processingEnv
                .getFiler()
                .getResource(StandardLocation.CLASS_OUTPUT, "", DESCRIPTOR)
                .openInputStream()) {
            files = factory.newDocumentBuilder().parse(in).getElementsByTagNameNS("*", "mapping-file");
        } catch (NoSuchFileException | FileNotFoundException absent) {
            return List.of();
        }
        List<String> units = new ArrayList<>();
        for (int i = 0; i < files.getLength(); i++) {
            if (MAPPING_FILE.equals(files.item(i).getTextContent().strip())) {
                units.add(((Element) files.item(i).getParentNode()).getAttribute("name"));
            }
        }
        return Collections.unmodifiableList(units);
    }

    private void write(String name, String body) throws IOException {
        try (Writer out =
                processingEnv.getFiler().createSourceFile(PACKAGE + "." + name).openWriter()) {
            out.write("// Generated by outbox-starter-ear.\npackage " + PACKAGE + ";\n\n" + body);
        }
    }

    private void error(String message) {
        processingEnv.getMessager().printMessage(Diagnostic.Kind.ERROR, message);
    }
}
