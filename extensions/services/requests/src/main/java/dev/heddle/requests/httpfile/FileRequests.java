package dev.heddle.requests.httpfile;

import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.requests.httpfile.FileRequest.RequestLinks;
import dev.heddle.requests.httpfile.FileRequest.RequestNames;
import dev.heddle.requests.httpfile.Term.CapturedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The derivation of labels, kinds and dependencies from the linked requests of a file. */
final class FileRequests {
    private static final Pattern VARIABLE = Pattern.compile("\\{\\{[^{}]*+}}");
    private static final Pattern PARAMETER = Pattern.compile("[?&]([^?&=]++)=([^&]*+)");

    private FileRequests() {}

    static List<FileRequest> of(ParsedFile file, List<RequestTemplate> templates, FileSecrets secrets) {
        List<RequestNames> names = namesOf(file, templates, secrets);
        Map<Integer, List<CapturedValue>> captures = templates.stream()
                .flatMap(template -> TermLists.find(CapturedValue.class, template.terms()).stream()).distinct()
                .collect(Collectors.groupingBy(CapturedValue::request));
        List<FileRequest> requests = new ArrayList<>();
        for (RequestTemplate template : templates) {
            int index = requests.size();
            RequestLinks links = new RequestLinks(suppliers(template.terms(), names),
                    suppliers(credentials(template), names),
                    List.copyOf(captures.getOrDefault(index, List.of())));
            int line = file.requests().get(index).line().number();
            requests.add(new FileRequest(line, template, names.get(index), links));
        }
        return requests;
    }

    private static List<RequestNames> namesOf(ParsedFile file, List<RequestTemplate> templates, FileSecrets secrets) {
        Map<String, Integer> occurrences = new TreeMap<>();
        List<RequestNames> names = new ArrayList<>();
        for (RequestTemplate template : templates) {
            String target = shownTarget(template, secrets);
            String text = template.method() + " " + target;
            int occurrence = occurrences.merge(text, 1, Integer::sum);
            String path = VARIABLE.matcher(target).replaceAll("*").replace(" ", "%20");
            String kind = RequestKinds.of(template.method() + (path.startsWith("/") ? " " : " /") + path);
            String title = secrets.mask(file.requests().get(names.size()).title());
            names.add(new RequestNames(occurrence == 1 ? text : text + " #" + occurrence, kind, title));
        }
        return names;
    }

    private static String shownTarget(RequestTemplate template, FileSecrets secrets) {
        String url = TermLists.show(template.url(), secrets::contains).replaceAll("\\s+", " ");
        // A captured value at the start may be a whole URL, so it is more than a host.
        boolean startsWithCapture = !template.url().isEmpty() && !TermLists.isConstant(template.url().subList(0, 1));
        return secrets.mask(startsWithCapture ? url.replaceFirst("#.*", "") : RequestUrl.parse(url).target());
    }

    private static List<String> suppliers(List<Term> terms, List<RequestNames> names) {
        return TermLists.findPreferred(CapturedValue.class, terms).stream().map(CapturedValue::request).distinct()
                .sorted()
                .map(index -> names.get(index).label()).toList();
    }

    /** Returns the terms in the headers and query parameters that identify the client. */
    private static List<Term> credentials(RequestTemplate template) {
        List<Term> terms = new ArrayList<>();
        List<String> texts = template.url().stream().map(term -> TermLists.show(List.of(term))).toList();
        List<MatchResult> values = PARAMETER.matcher(String.join("", texts)).results()
                .filter(parameter -> FileSecrets.isCredential(parameter.group(1))).toList();
        int offset = 0;
        for (int i = 0; i < texts.size(); i++) {
            int start = offset;
            if (values.stream().anyMatch(value -> value.start(2) <= start && start <= value.end(2))) {
                terms.add(template.url().get(i));
            }
            offset += texts.get(i).length();
        }
        template.headers().stream().filter(header -> FileSecrets.isCredential(header.name()))
                .forEach(header -> terms.addAll(header.value()));
        return terms;
    }
}
