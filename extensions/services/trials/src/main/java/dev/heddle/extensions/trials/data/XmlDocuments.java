package dev.heddle.extensions.trials.data;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The conversion of XML to maps and lists. Attributes and child elements become members, without their namespaces. */
final class XmlDocuments {
    private static final int MAX_DEPTH = 64;

    private XmlDocuments() {}

    /** Returns a map whose only member is the root element, or empty if the text is not well-formed. */
    static Optional<Object> of(String text) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        // A document type could name files or hosts, which Heddle must not read.
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        try {
            return Optional.of(contentOf(factory.createXMLStreamReader(new StringReader(text)), 0));
        } catch (XMLStreamException malformed) {
            return Optional.empty();
        }
    }

    /** Reads the element or the document that has just begun. */
    private static Object contentOf(XMLStreamReader reader, int depth) throws XMLStreamException {
        if (depth > MAX_DEPTH) {
            throw new XMLStreamException("the elements are nested too deeply");
        }
        Map<String, List<Object>> members = new LinkedHashMap<>();
        BiConsumer<String, Object> add =
                (name, value) -> members.computeIfAbsent(name, first -> new ArrayList<>()).add(value);
        for (int i = 0; reader.isStartElement() && i < reader.getAttributeCount(); i++) {
            add.accept(reader.getAttributeLocalName(i), TextDocuments.ofUntyped(reader.getAttributeValue(i)));
        }
        StringBuilder characters = new StringBuilder();
        while (reader.hasNext() && reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.isStartElement()) {
                add.accept(reader.getLocalName(), contentOf(reader, depth + 1));
            } else if (reader.isCharacters()) {
                characters.append(reader.getText());
            }
        }
        String text = characters.toString().strip();
        if (members.isEmpty()) {
            return TextDocuments.ofUntyped(text);
        }
        if (!text.isEmpty()) {
            add.accept("text", TextDocuments.ofUntyped(text));
        }
        return TextDocuments.asMembers(members);
    }
}
