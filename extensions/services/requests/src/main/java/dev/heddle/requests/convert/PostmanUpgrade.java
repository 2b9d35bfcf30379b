package dev.heddle.requests.convert;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.document.OversizedDocumentException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts a Postman collection from the format 1, which has flat lists of requests and folders, to the format 2. */
final class PostmanUpgrade {
    private static final int MAX_DEPTH = 100;

    /** The requests and the folders that are not yet in the tree, by their ids. */
    private final Map<String, DataTree> requests;
    private final Map<String, DataTree> folders;

    private PostmanUpgrade(DataTree collection) {
        requests = byId(collection.get("requests"));
        folders = byId(collection.get("folders"));
    }

    static boolean isNeededBy(DataTree document) {
        DataTree first = document.get("requests").firstItem();
        return first.has("url") && (first.has("collectionId") || document.get("order").isList());
    }

    static DataTree of(DataTree collection) {
        PostmanUpgrade upgrade = new PostmanUpgrade(collection);
        List<Object> items = upgrade.itemsOf(collection, 0);
        // Older exports have no order of the folders.
        items.addAll(upgrade.takeFolders(List.copyOf(upgrade.folders.keySet()), 0));
        items.addAll(upgrade.takeRequests(List.copyOf(upgrade.requests.keySet())));
        return DataTree.of(folder(collection, items));
    }

    private static Map<String, DataTree> byId(DataTree list) {
        Map<String, DataTree> entries = new LinkedHashMap<>();
        list.items().forEach(entry -> entries.put(entry.get("id").or(DataTree.of(entries.size())).text(), entry));
        return entries;
    }

    private List<Object> itemsOf(DataTree folder, int depth) {
        if (depth > MAX_DEPTH) {
            throw new OversizedDocumentException(
                    "its folders are nested more than " + MAX_DEPTH + " levels deep; flatten them", null);
        }
        List<Object> items = takeFolders(ids(folder.get("folders_order")), depth);
        items.addAll(takeRequests(ids(folder.get("order"))));
        return items;
    }

    private static List<String> ids(DataTree order) {
        return order.items().stream().map(DataTree::text).toList();
    }

    private List<Object> takeFolders(List<String> ids, int depth) {
        List<Object> items = new ArrayList<>();
        for (String id : ids) {
            DataTree folder = folders.remove(id);
            if (folder != null) {
                items.add(folder(folder, itemsOf(folder, depth + 1)));
            }
        }
        return items;
    }

    private List<Object> takeRequests(List<String> ids) {
        List<Object> items = new ArrayList<>();
        for (String id : ids) {
            DataTree request = requests.remove(id);
            if (request != null) {
                items.add(item(request));
            }
        }
        return items;
    }

    private static Map<String, Object> folder(DataTree folder, List<Object> items) {
        return Map.of("item", items, "auth", plain(folder.get("auth")), "variable", plain(folder.get("variables")));
    }

    private static Map<String, Object> item(DataTree request) {
        List<Map<String, String>> pathVariables = request.get("pathVariables").members().entrySet().stream()
                .map(variable -> Map.of("key", variable.getKey(), "value", variable.getValue().text())).toList();
        Object tests = List.of(Map.of("listen", "test", "script", Map.of("exec", request.get("tests").text())));
        return Map.of("name", request.get("name").text(),
                "event", request.get("tests").text().isBlank() ? plain(request.get("events")) : tests,
                "request", Map.of("method", request.get("method").or(DataTree.of("GET")).text(),
                        "url", Map.of("raw", request.get("url").text(), "variable", pathVariables),
                        "header", headers(request.get("headers").text()),
                        "auth", auth(request),
                        "body", body(request)));
    }

    /** Parses the lines {@code NAME: VALUE}. A disabled header is commented out. */
    private static List<Map<String, String>> headers(String lines) {
        return lines.lines().filter(line -> line.contains(":") && !line.startsWith("//"))
                .map(line -> line.split(":", 2)).map(parts -> Map.of("key", parts[0], "value", parts[1])).toList();
    }

    private static Object auth(DataTree request) {
        String type = request.get("currentHelper").text().replaceFirst("Auth$", "");
        if (request.has("auth") || !type.matches("basic|bearer")) {
            return plain(request.get("auth"));
        }
        return Map.of("type", type, type, plain(request.get("helperAttributes")));
    }

    private static Map<String, Object> body(DataTree request) {
        DataTree data = request.get("data");
        return switch (request.get("dataMode").text()) {
            case "urlencoded" -> Map.of("mode", "urlencoded", "urlencoded", plain(data));
            case "params" -> Map.of("mode", "formdata", "formdata", plain(data));
            case "binary" -> Map.of("mode", "file");
            default -> Map.of("mode", "raw", "raw", request.get("rawModeData").or(data).text());
        };
    }

    private static Object plain(DataTree value) {
        return value.content().orElse(Map.of());
    }
}
