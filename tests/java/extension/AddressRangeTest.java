package io.riparium.connect.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {
    private final AddressRange original = new AddressRange("127.5."), copy = new AddressRange("127.9.");

    @Test
    void aCopyGetsItsOwnAddressesAndTheOriginalWhatWasSent() {
        Map<String, String> config =
                Map.of("servers", "127.5.1.1:9092, SSL://127.5.2.1:9094", "url", "http://127.5.0.1:8081/");
        Map<String, String> stored = original.withReferences(config);

        assertEquals(config, original.resolve(stored));
        assertEquals(
                Map.of("servers", "127.9.1.1:9092, SSL://127.9.2.1:9094", "url", "http://127.9.0.1:8081/"),
                copy.resolve(stored));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.6.1.1:9092", "127.55.1.1:9092", "10.127.5.1:9092", "localhost:9092",
            "127.5.1.1", "${file:/etc/127.5.1.1:9092}"})
    void otherValuesAreStoredAsTheyAre(String value) {
        assertEquals(Map.of("key", value), original.withReferences(Map.of("key", value)));
    }

    @Test
    void anAddressBesideAVariableFollowsTheCopy() {
        Map<String, String> stored =
                original.withReferences(Map.of("url", "http://${env:USER}@127.5.0.1:8081"));
        assertEquals(Map.of("url", "http://${env:USER}@127.9.0.1:8081"), copy.resolve(stored));
    }

    @Test
    void aCopyWithoutARangeInventsNoAddress() {
        Map<String, String> stored = original.withReferences(Map.of("servers", "127.5.1.1:9092"));
        assertEquals(stored, new AddressRange("127.0.").resolve(stored));
    }

    @Test
    void theNameOfAConnectorIsNoAddress() {
        Map<String, String> config = Map.of("name", "to 127.5.1.1:9092");
        assertEquals(config, original.withReferences(config));
    }

    @Test
    void aClusterWithoutARangeDoesNotClaimOtherLocalServers() {
        Map<String, String> config = Map.of("connection.url", "jdbc:postgresql://127.0.0.1:5432/shop");
        assertEquals(config, new AddressRange("127.0.").withReferences(config));
    }
}
