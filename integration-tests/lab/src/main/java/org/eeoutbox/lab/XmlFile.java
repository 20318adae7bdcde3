package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Edits a server's configuration file. Elements are selected by XPath, without namespaces. */
@NullMarked
final class XmlFile {
    private final Path file;
    private final Document document;

    XmlFile(Path file) throws IOException {
        this.file = file;
        try {
            document = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("Cannot parse " + file, e);
        }
    }

    void set(String xpath, String attribute, Object value) {
        select(xpath).forEach(element -> element.setAttribute(attribute, value.toString()));
    }

    /** Gives each selected element a free port of its own. */
    void choosePorts(String xpath, String attribute) {
        select(xpath).forEach(element -> element.setAttribute(attribute, Integer.toString(Ports.choose(0))));
    }

    void add(String parentXpath, String name, Map<String, String> attributes) {
        Element child = document.createElement(name);
        attributes.forEach(child::setAttribute);
        select(parentXpath).get(0).appendChild(child);
    }

    void remove(String xpath) {
        select(xpath).forEach(element -> element.getParentNode().removeChild(element));
    }

    /** Removes the selected elements whose namespace contains a text. XPath does not see {@code xmlns}. */
    void removeNamespaces(String xpath, String text) {
        select(xpath).stream()
                .filter(element -> element.getAttribute("xmlns").contains(text))
                .forEach(element -> element.getParentNode().removeChild(element));
    }

    void save() throws IOException {
        try {
            TransformerFactory.newDefaultInstance()
                    .newTransformer()
                    .transform(new DOMSource(document), new StreamResult(file.toFile()));
        } catch (TransformerException e) {
            throw new IOException("Cannot write " + file, e);
        }
    }

    private List<Element> select(String xpath) {
        try {
            NodeList nodes = (NodeList)
                    XPathFactory.newDefaultInstance().newXPath().evaluate(xpath, document, XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength())
                    .mapToObj(i -> (Element) nodes.item(i))
                    .toList();
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException(xpath, e);
        }
    }
}
