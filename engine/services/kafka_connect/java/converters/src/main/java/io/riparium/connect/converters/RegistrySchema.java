package io.riparium.connect.converters;

import java.util.Map;

/**
 * A schema from the registry.
 *
 * @param type AVRO, PROTOBUF or JSON
 * @param text for Protobuf, a FileDescriptorProto in base64
 * @param references the text of each direct or indirect reference by name, with dependencies first
 */
record RegistrySchema(int id, String type, String text, Map<String, String> references) {}
