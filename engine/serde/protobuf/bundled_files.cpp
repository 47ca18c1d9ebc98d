// The files that a schema may import without a reference, reduced to their names and field numbers.
// Sources: googleapis and Confluent's client libraries (Apache-2.0), Protocol Buffers (BSD-3-Clause).

#include "serde/protobuf/proto_file.h"

#include <algorithm>

namespace serde::protobuf {
namespace {

struct BundledText {
    std::string_view path;
    const char* body;
};

/// These are proto3, and their package is named like their folder.
constexpr BundledText common_types[] = {
    {"google/type/calendar_period.proto", R"(
        enum CalendarPeriod { CALENDAR_PERIOD_UNSPECIFIED = 0; DAY = 1; WEEK = 2;
        FORTNIGHT = 3; MONTH = 4; QUARTER = 5; HALF = 6; YEAR = 7; })"},
    {"google/type/color.proto", R"(
        import "google/protobuf/wrappers.proto"; message Color { float red = 1; float green = 2;
        float blue = 3; google.protobuf.FloatValue alpha = 4; })"},
    {"google/type/date.proto", R"(
        message Date { int32 year = 1; int32 month = 2; int32 day = 3; })"},
    {"google/type/datetime.proto", R"(
        import "google/protobuf/duration.proto"; message DateTime { int32 year = 1;
        int32 month = 2; int32 day = 3; int32 hours = 4; int32 minutes = 5; int32 seconds = 6;
        int32 nanos = 7; oneof time_offset { google.protobuf.Duration utc_offset = 8;
        TimeZone time_zone = 9; } } message TimeZone { string id = 1; string version = 2; })"},
    {"google/type/dayofweek.proto", R"(
        enum DayOfWeek { DAY_OF_WEEK_UNSPECIFIED = 0; MONDAY = 1; TUESDAY = 2;
        WEDNESDAY = 3; THURSDAY = 4; FRIDAY = 5; SATURDAY = 6; SUNDAY = 7; })"},
    {"google/type/decimal.proto", R"(
        message Decimal { string value = 1; })"},
    {"google/type/expr.proto", R"(
        message Expr { string expression = 1; string title = 2; string description = 3;
        string location = 4; })"},
    {"google/type/fraction.proto", R"(
        message Fraction { int64 numerator = 1; int64 denominator = 2; })"},
    {"google/type/interval.proto", R"(
        import "google/protobuf/timestamp.proto"; message Interval {
        google.protobuf.Timestamp start_time = 1; google.protobuf.Timestamp end_time = 2; })"},
    {"google/type/latlng.proto", R"(
        message LatLng { double latitude = 1; double longitude = 2; })"},
    {"google/type/localized_text.proto", R"(
        message LocalizedText { string text = 1; string language_code = 2; })"},
    {"google/type/money.proto", R"(
        message Money { string currency_code = 1; int64 units = 2; int32 nanos = 3; })"},
    {"google/type/month.proto", R"(
        enum Month { MONTH_UNSPECIFIED = 0; JANUARY = 1; FEBRUARY = 2; MARCH = 3; APRIL = 4;
        MAY = 5; JUNE = 6; JULY = 7; AUGUST = 8; SEPTEMBER = 9; OCTOBER = 10; NOVEMBER = 11;
        DECEMBER = 12; })"},
    {"google/type/phone_number.proto", R"(
        message PhoneNumber { message ShortCode { string region_code = 1;
        string number = 2; } oneof kind { string e164_number = 1; ShortCode short_code = 2; }
        string extension = 3; })"},
    {"google/type/postal_address.proto", R"(
        message PostalAddress { int32 revision = 1; string region_code = 2;
        string language_code = 3; string postal_code = 4; string sorting_code = 5;
        string administrative_area = 6; string locality = 7; string sublocality = 8;
        repeated string address_lines = 9; repeated string recipients = 10; string organization = 11; })"},
    {"google/type/quaternion.proto", R"(
        message Quaternion { double x = 1; double y = 2; double z = 3; double w = 4; })"},
    {"google/type/timeofday.proto", R"(
        message TimeOfDay { int32 hours = 1; int32 minutes = 2; int32 seconds = 3;
        int32 nanos = 4; })"},
    {"confluent/meta.proto", R"(
        import "google/protobuf/descriptor.proto"; message Meta { string doc = 1;
        map<string, string> params = 2; repeated string tags = 3; repeated Rule rules = 4; }
        message Rule { string name = 1; string doc = 2; string expr = 3; string sql = 4; }
        extend google.protobuf.FileOptions { Meta file_meta = 1088; }
        extend google.protobuf.MessageOptions { Meta message_meta = 1088; }
        extend google.protobuf.FieldOptions { Meta field_meta = 1088; }
        extend google.protobuf.EnumOptions { Meta enum_meta = 1088; }
        extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; })"},
    {"confluent/type/decimal.proto", R"(
        message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; })"},
    {"confluent/types/decimal.proto", R"(
        import public "confluent/type/decimal.proto";)"},
    {"confluent/type/variant.proto", R"(
        message Variant { bytes metadata = 1; bytes value = 2; })"},
};

constexpr BundledText language_features[] = {
    {"google/protobuf/cpp_features.proto", R"(
        extend google.protobuf.FeatureSet { CppFeatures cpp = 1000; } message CppFeatures {
        bool legacy_closed_enum = 1; enum StringType { STRING_TYPE_UNKNOWN = 0; VIEW = 1; CORD = 2;
        STRING = 3; } StringType string_type = 2; bool enum_name_uses_string_view = 3;
        enum RepeatedType { REPEATED_TYPE_UNKNOWN = 0; LEGACY = 1; PROXY = 2; }
        RepeatedType repeated_type = 4; })"},
    {"google/protobuf/go_features.proto", R"(
        extend google.protobuf.FeatureSet { GoFeatures go = 1002; } message GoFeatures {
        bool legacy_unmarshal_json_enum = 1; enum APILevel { API_LEVEL_UNSPECIFIED = 0; API_OPEN = 1;
        API_HYBRID = 2; API_OPAQUE = 3; } APILevel api_level = 2; enum StripEnumPrefix {
        STRIP_ENUM_PREFIX_UNSPECIFIED = 0; STRIP_ENUM_PREFIX_KEEP = 1;
        STRIP_ENUM_PREFIX_GENERATE_BOTH = 2; STRIP_ENUM_PREFIX_STRIP = 3; }
        StripEnumPrefix strip_enum_prefix = 3; message OptimizeModeFeature { enum OptimizeMode {
        OPTIMIZE_MODE_UNSPECIFIED = 0; SPEED = 1; CODE_SIZE = 2; } }
        OptimizeModeFeature.OptimizeMode optimize_mode = 4; })"},
    {"google/protobuf/java_features.proto", R"(
        extend google.protobuf.FeatureSet { JavaFeatures java = 1001; } message JavaFeatures {
        bool legacy_closed_enum = 1; enum Utf8Validation { UTF8_VALIDATION_UNKNOWN = 0; DEFAULT = 1;
        VERIFY = 2; } Utf8Validation utf8_validation = 2; bool large_enum = 3;
        bool use_old_outer_classname_default = 4; message NestInFileClassFeature {
        enum NestInFileClass { NEST_IN_FILE_CLASS_UNKNOWN = 0; NO = 1; YES = 2; LEGACY = 3; } }
        NestInFileClassFeature.NestInFileClass nest_in_file_class = 5; })"},
};

/// The options that descriptor.proto gained after release 3.21.
constexpr const char* newer_options = R"(
    edition = "2023";
    message FileOptions { FeatureSet features = 50; }
    message MessageOptions { bool deprecated_legacy_json_field_conflicts = 11; FeatureSet features = 12; }
    message FieldOptions {
        bool debug_redact = 16; OptionRetention retention = 17; repeated OptionTargetType targets = 19;
        FeatureSet features = 21;
        enum OptionRetention { RETENTION_UNKNOWN = 0; RETENTION_RUNTIME = 1; RETENTION_SOURCE = 2; }
        enum OptionTargetType {
            TARGET_TYPE_UNKNOWN = 0; TARGET_TYPE_FILE = 1; TARGET_TYPE_EXTENSION_RANGE = 2;
            TARGET_TYPE_MESSAGE = 3; TARGET_TYPE_FIELD = 4; TARGET_TYPE_ONEOF = 5; TARGET_TYPE_ENUM = 6;
            TARGET_TYPE_ENUM_ENTRY = 7; TARGET_TYPE_SERVICE = 8; TARGET_TYPE_METHOD = 9;
        }
    }
    message OneofOptions { FeatureSet features = 1; }
    message EnumOptions { bool deprecated_legacy_json_field_conflicts = 6; FeatureSet features = 7; }
    message EnumValueOptions { FeatureSet features = 2; bool debug_redact = 3; }
    message ServiceOptions { FeatureSet features = 34; }
    message MethodOptions { FeatureSet features = 35; }
    message FeatureSet {
        FieldPresence field_presence = 1; EnumType enum_type = 2;
        RepeatedFieldEncoding repeated_field_encoding = 3; Utf8Validation utf8_validation = 4;
        MessageEncoding message_encoding = 5; JsonFormat json_format = 6;
        EnforceNamingStyle enforce_naming_style = 7; DefaultSymbolVisibility default_symbol_visibility = 8;
        enum FieldPresence { EXPLICIT = 1; IMPLICIT = 2; LEGACY_REQUIRED = 3; }
        enum EnumType { OPEN = 1; CLOSED = 2; }
        enum RepeatedFieldEncoding { PACKED = 1; EXPANDED = 2; }
        enum Utf8Validation { VERIFY = 2; NONE = 3; }
        enum MessageEncoding { LENGTH_PREFIXED = 1; DELIMITED = 2; }
        enum JsonFormat { ALLOW = 1; LEGACY_BEST_EFFORT = 2; }
        enum EnforceNamingStyle { STYLE2024 = 1; STYLE_LEGACY = 2; }
        enum DefaultSymbolVisibility { EXPORT_ALL = 1; EXPORT_TOP_LEVEL = 2; LOCAL_ALL = 3; STRICT = 4; }
        extensions 1000 to 10000;
    })";

void add_newer_options(pb::FileDescriptorProto& descriptor) {
    CompileBudget budget;
    const ProtoFile additions({newer_options}, budget);
    for (const pb::DescriptorProto& addition : additions.proto.message_type()) {
        pb::DescriptorProto* target = nullptr;
        for (pb::DescriptorProto& message : *descriptor.mutable_message_type())
            if (message.name() == addition.name()) target = &message;
        (target ? target : descriptor.add_message_type())->MergeFrom(addition);
    }
}

} // namespace

std::optional<FileContent> bundled_file(const std::string& path) {
    for (const BundledText& file : common_types) {
        if (file.path != path) continue;

        std::string package = path.substr(0, path.rfind('/'));
        std::ranges::replace(package, '/', '.');
        return FileContent{"syntax = 'proto3'; package " + package + ';' + file.body};
    }

    for (const BundledText& file : language_features) {
        if (file.path == path) {
            return FileContent{
                std::string("edition = '2023'; package pb; import 'google/protobuf/descriptor.proto';") +
                file.body};
        }
    }

    const pb::FileDescriptor* file = path.starts_with("google/protobuf/")
                                         ? pb::DescriptorPool::generated_pool()->FindFileByName(path)
                                         : nullptr;
    if (!file) return {};

    pb::FileDescriptorProto proto;
    file->CopyTo(&proto);
    if (path.ends_with("/descriptor.proto") && !file->FindMessageTypeByName("FeatureSet"))
        add_newer_options(proto);
    return FileContent{proto.SerializeAsString(), true};
}

} // namespace serde::protobuf
