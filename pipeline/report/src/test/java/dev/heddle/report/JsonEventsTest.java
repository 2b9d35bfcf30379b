package dev.heddle.report;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.NetworkKind;
import org.junit.jupiter.api.Test;

class JsonEventsTest {
    private static final SpaceTime PARCEL = Courier.of(2).followed(NetworkKind.FIFO, "boot n1", "boot n2",
            "command c1 -> n1 go", "deliver c1 -> n1 go #1", "deliver n1 -> n2 Parcel{go} #1");

    @Test
    void jsonExportIsComplete() {
        String json = JsonEvents.object(PARCEL).toString();
        assertTrue(json.startsWith("{\"heddleEvents\":1,\"target\":\"courier\",\"bugs\":[],\"network\":\"fifo\","
                + "\"timing\":\"asynchronous\",\"seed\":\"7\",\"deliveries\":4,\"externals\":3,\"violation\":null,"
                + "\"lanes\":[{\"name\":\"c1\",\"kind\":\"client\"},"), json);
        assertTrue(json.contains("{\"id\":3,\"kind\":\"message\",\"from\":\"n1\",\"to\":\"n2\",\"text\":\"Parcel{go}\","
                + "\"occurrence\":1,\"sent\":4,\"ended\":5,\"fate\":\"delivered\"}"), json);
        assertTrue(json.endsWith("{\"step\":5,\"kind\":\"deliver\",\"event\":\"deliver n1 -> n2 Parcel{go} #1\","
                + "\"words\":\"n2 gets Parcel{go} from n1\",\"lane\":\"n2\",\"message\":3,\"causes\":[2,4],"
                + "\"changes\":[{\"field\":\"parcels\",\"before\":\"0\",\"after\":\"1\"},"
                + "{\"field\":\"last\",\"before\":\"none\",\"after\":\"Parcel{go}\"}]}]}"), json);
    }
}
