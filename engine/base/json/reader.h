// A validating reader for hand-edited JSON. It keeps the first error together with its path, such as
// "azs[1].name". Missing or invalid values are returned as empty. Not thread-safe.
#pragma once

#include "base/result.h"

#include <boost/json/value.hpp>
#include <optional>

namespace base {

class JsonReader {
public:
    const std::optional<Error>& error() const { return error_; }
    void fail(const std::string& path, std::string_view what);

    /// A syntax error is reported with its line number.
    boost::json::value parse(std::string_view text);
    /// Rejects keys that are not in `known`, unless `known` is empty. The path of the root is "document".
    const boost::json::object& object(const boost::json::value& value, const std::string& path,
                                      std::initializer_list<std::string_view> known);
    const boost::json::array& array(const boost::json::object& object, const std::string& key,
                                    const std::string& path);
    std::string text(const boost::json::object& object, const std::string& key, const std::string& path);
    std::int64_t number(const boost::json::object& object, const std::string& key, const std::string& path,
                        std::int64_t minimum, std::int64_t maximum);

private:
    const boost::json::value* member(const boost::json::object& object, const std::string& key,
                                     const std::string& path);

    std::optional<Error> error_;
};

/// Stores a whole number as an integer, so that it is written as 85 and not 8.5E1.
boost::json::value json_number(double number);

} // namespace base
