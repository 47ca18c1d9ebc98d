package io.riparium.connect.converters;

import java.util.Map;

/**
 * A schema as the registry stores it.
 *
 * @param text for Protobuf, a FileDescriptorProto in base64
 * @param references the text of each direct or indirect reference by name, with dependencies first
 */
record RegistrySchema(String text, Map<String, String> references) {}
