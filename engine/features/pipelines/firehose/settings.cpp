#include "features/pipelines/firehose/settings.h"

#include "base/enum_names.h"
#include "base/text.h"
#include "features/pipelines/firehose/object_key.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace pipelines {
namespace {

base::Error invalid_destination(std::string message) {
    return {base::ErrorCategory::invalid_argument, std::move(message)};
}

base::Result<S3Output> read_s3_output(const base::JsonObject& description) {
    constexpr std::string_view formats[] = {"UNCOMPRESSED", "GZIP", "ZIP", "Snappy", "HADOOP_SNAPPY"},
                               extensions[] = {"", ".gz", ".zip", ".snappy", ".hsnappy"};
    const std::string arn = base::text_at(description, "BucketARN");

    S3Output output;
    output.role_arn = base::text_at(description, "RoleARN");
    output.bucket = arn.substr(arn.rfind(':') + 1);
    if (output.bucket.empty() || output.bucket.starts_with('.') || output.bucket.find('/') != arn.npos)
        return invalid_destination(fmt::format("{} is not the ARN of an S3 bucket.", arn));

    auto prefix = data_prefix(base::text_at(description, "Prefix"));
    if (!prefix) return prefix.error();
    output.prefix = std::move(*prefix);

    output.compression =
        base::parse_enum<Compression>(formats, base::text_at(description, "CompressionFormat"))
            .value_or(Compression::none);
    output.extension = base::text_at(description, "FileExtension");
    if (output.extension.empty()) output.extension = extensions[static_cast<std::size_t>(output.compression)];
    return output;
}

std::optional<std::string> processor_parameter(const base::JsonObject& processor, std::string_view name) {
    for (const base::Json& parameter : base::array_at(processor, "Parameters")) {
        if (parameter.is_object() && base::text_at(parameter.get_object(), "ParameterName") == name)
            return base::text_at(parameter.get_object(), "ParameterValue");
    }
    return std::nullopt;
}

base::Result<TransformationSettings> read_transformation(const base::JsonObject& processor,
                                                         const DeliverySettings& settings) {
    std::optional<base::Error> error;
    const auto number = [&](std::string_view name, double otherwise, double min, double max) {
        const auto text = processor_parameter(processor, name);
        if (!text) return otherwise;

        double value = -1;
        const char* const end = text->data() + text->size();
        if (std::from_chars(text->data(), end, value).ptr == end && value >= min && value <= max)
            return value;
        error = invalid_destination(
            fmt::format("The processor parameter {} must be a number from {} to {}.", name, min, max));
        return otherwise;
    };

    TransformationSettings transformation;
    transformation.function_arn = processor_parameter(processor, "LambdaArn").value_or("");
    // With further fields, a policy could match another function than the one that is invoked.
    const std::vector<std::string> fields = base::split(transformation.function_arn, ':');
    if ((fields.size() != 7 && fields.size() != 8) || fields[0] != "arn" || fields[5] != "function")
        return invalid_destination("A Lambda processor needs a function's ARN in its parameter LambdaArn.");

    transformation.role_arn = processor_parameter(processor, "RoleArn").value_or(settings.data.role_arn);
    transformation.retries = static_cast<int>(number("NumberOfRetries", 3, 0, 300));
    transformation.buffer_bytes = static_cast<std::size_t>(number("BufferSizeInMBs", 1, 0.2, 3) * (1 << 20));
    // Without its own interval, the function does not delay the destination.
    const auto seconds = std::chrono::duration<double>(settings.buffer_interval).count();
    transformation.buffer_interval = std::chrono::seconds(
        static_cast<int>(number("BufferIntervalInSeconds", std::min(60.0, seconds), 0, 900)));

    if (error) return *error;
    return transformation;
}

/// The delimiter is usually written with escapes, such as the two characters \n.
std::string unescaped_delimiter(std::string text) {
    for (const auto& [escape, character] : {std::pair{"\\n", "\n"}, {"\\r", "\r"}, {"\\t", "\t"}})
        for (std::size_t at = 0; (at = text.find(escape)) != text.npos;) text.replace(at, 2, character);
    return text;
}

base::Result<> read_processors(const base::JsonArray& processors, DeliverySettings& settings) {
    for (const base::Json& item : processors) {
        const base::JsonObject processor = item.is_object() ? item.get_object() : base::JsonObject();
        const std::string type = base::text_at(processor, "Type");

        if (type == "AppendDelimiterToRecord") {
            settings.delimiter =
                unescaped_delimiter(processor_parameter(processor, "Delimiter").value_or("\n"));
        } else if (type != "Lambda") {
            return invalid_destination(fmt::format("Riparium does not support the processor {}. Supported "
                                                   "processors: Lambda, AppendDelimiterToRecord.",
                                                   type));
        } else if (settings.transformation) {
            return invalid_destination("A destination can have only one Lambda processor.");
        } else {
            auto transformation = read_transformation(processor, settings);
            if (!transformation) return transformation.error();
            settings.transformation = std::move(*transformation);
        }
    }
    return {};
}

} // namespace

const S3Output* DeliverySettings::output(Output which) const {
    if (which == Output::backup) return backup ? &*backup : nullptr;
    return which == Output::data ? &data : &errors;
}

base::Result<DeliverySettings> read_delivery_settings(const base::JsonObject& destination) {
    // Format conversion is enabled by default once it is configured.
    if (base::flag_at(destination, "DataFormatConversionConfiguration.Enabled",
                      destination.contains("DataFormatConversionConfiguration"))) {
        return invalid_destination("Riparium does not support record format conversion. Disable "
                                   "DataFormatConversionConfiguration to deliver the records as they are.");
    }
    if (base::flag_at(destination, "DynamicPartitioningConfiguration.Enabled")) {
        return invalid_destination(
            "Riparium does not support dynamic partitioning. Disable "
            "DynamicPartitioningConfiguration, and use !{timestamp:...} in the prefix.");
    }

    DeliverySettings settings;
    auto data = read_s3_output(destination);
    if (!data) return data.error();
    settings.data = settings.errors = std::move(*data);

    auto errors =
        error_prefix(base::text_at(destination, "Prefix"), base::text_at(destination, "ErrorOutputPrefix"));
    if (!errors) return errors.error();
    settings.errors.prefix = std::move(*errors);

    if (base::text_at(destination, "S3BackupMode") == "Enabled") {
        if (!destination.contains("S3BackupDescription"))
            return invalid_destination("S3BackupMode Enabled requires an S3BackupConfiguration.");
        auto backup = read_s3_output(base::object_at(destination, "S3BackupDescription"));
        if (!backup) return backup.error();
        settings.backup = std::move(*backup);
    }

    auto zone = TimeZone::load(base::text_at(destination, "CustomTimeZone"));
    if (!zone) return zone.error();
    settings.time_zone = std::move(*zone);

    settings.buffer_bytes = static_cast<std::size_t>(
        std::clamp<std::int64_t>(base::number_at(destination, "BufferingHints.SizeInMBs", 5), 1, 128) << 20);
    settings.buffer_interval = std::chrono::seconds(std::clamp<std::int64_t>(
        base::number_at(destination, "BufferingHints.IntervalInSeconds", 300), 0, 900));

    if (base::flag_at(destination, "ProcessingConfiguration.Enabled")) {
        if (const auto read =
                read_processors(base::array_at(destination, "ProcessingConfiguration.Processors"), settings);
            !read)
            return read.error();
    }
    return settings;
}

} // namespace pipelines
