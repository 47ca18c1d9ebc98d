// Reads a document that people edit: values by their path, and the first thing that was wrong with its place,
// "azs[1].name: a text is expected here." After an error everything is empty. One thread.
#pragma once

#include "base/result.h"

#include <boost/json/value.hpp>
#include <optional>

namespace base {

class JsonReader {
public:
    const std::optional<Error>& error() const { return error_; }
    void fail(const std::string& path, std::string_view what);

    /// The place of what is no JSON is its line.
    boost::json::value parse(std::string_view text);
    /// Its keys must be among `known`, unless that is empty. The path of the whole is "document".
    const boost::json::object& object(const boost::json::value& value, const std::string& path,
                                      std::initializer_list<std::string_view> known);
    const boost::json::array& array(const boost::json::object& object, const std::string& key,
                                    const std::string& path);
    std::string text(const boost::json::object& object, const std::string& key, const std::string& path);
    std::int64_t number(const boost::json::object& object, const std::string& key, const std::string& path,
                        std::int64_t least, std::int64_t most);

private:
    const boost::json::value* member(const boost::json::object& object, const std::string& key,
                                     const std::string& path);

    std::optional<Error> error_;
};

/// A whole one is written 85, not 8.5E1.
boost::json::value json_number(double number);

} // namespace base
