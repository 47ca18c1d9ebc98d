#pragma once
// A message that the engine composes and that each front end shows in its own language: an English source
// with %1 to %9, and its arguments. Values; any thread. Source: decision 0172.
//
//   Text("Broker %1 refused the write: %2.", broker, error_name)
//   Text::plural(lost, "%n record of %1 was lost.", "%n records of %1 were lost.", topic)
//
// translations/update.py finds the sources, so each must be a literal in one of these two calls.

#include <concepts>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace base {
class JsonFields;
}

namespace api {

/// The context of all sources in Qt's catalog.
inline constexpr const char* translation_context = "engine";

/// Looks a source up, like QCoreApplication::translate(). `count` is -1 unless the source has plural forms.
/// An empty result selects English.
using Translator = std::function<std::string(const std::string& source, int count)>;

class Text {
public:
    enum class Kind { verbatim, message, list, name, number, bytes, duration, time };
    /// Writes a name or a quantity in a front end's own style. A quantity is given in decimal digits.
    using Formatter = std::function<std::string(Kind kind, const std::string& value)>;

    Text() = default;

    /// An argument is a Text, a string, which is not translated, an integer, or a double, which is shown with
    /// one decimal.
    template <std::size_t Size, class... Arguments>
    explicit Text(const char (&source)[Size], const Arguments&... arguments)
        : kind_(Kind::message), source_(source), arguments_{argument(arguments)...} {}

    /// %n stands for `count`.
    template <class... Arguments>
    static Text plural(std::integral auto count, const char* one, const char* many,
                       const Arguments&... arguments) {
        return counted(static_cast<std::int64_t>(count), one, many, {argument(arguments)...});
    }

    /// A name, a record or the output of a command. It is never translated.
    static Text verbatim(std::string_view text);
    /// A text of a scenario's or lab's file, without the white space around it. The catalog has those of the
    /// built-in files.
    static Text from_file(std::string_view source);
    /// A topic, a group or a client. The window has readable forms of Riparium's own.
    static Text name(std::string_view name) { return value_of(Kind::name, name); }
    static Text number(std::int64_t count) { return value_of(Kind::number, std::to_string(count)); }
    static Text bytes(std::int64_t size) { return value_of(Kind::bytes, std::to_string(size)); }
    static Text duration(std::int64_t ms) { return value_of(Kind::duration, std::to_string(ms)); }
    static Text time(std::int64_t epoch_ms) { return value_of(Kind::time, std::to_string(epoch_ms)); }
    /// Leaves out the parts that are empty.
    static Text join(std::vector<Text> parts, std::string_view separator = " ");

    bool empty() const { return source_.empty() && arguments_.empty(); }
    std::string english() const { return translated({}); }
    /// A placeholder inside an argument stays as it is.
    std::string translated(const Translator& translator, const Formatter& formatter = {}) const;

    bool operator==(const Text& other) const;
    void fields(base::JsonFields& f);

    /// The member that tells the JSON of a Text from other objects.
    static constexpr const char* json_marker = "text_kind";

private:
    static Text value_of(Kind kind, std::string_view value);
    static Text counted(std::int64_t count, const char* one, const char* many, std::vector<Text> arguments);

    static Text argument(const Text& text) { return text; }
    static Text argument(std::string_view text) { return verbatim(text); }
    static Text argument(std::integral auto number) { return verbatim(std::to_string(number)); }
    static Text argument(double number);

    std::string pattern(const Translator& translator) const;

    Kind kind_ = Kind::verbatim;
    std::string source_;   ///< For a list, the separator.
    std::string singular_; ///< Replaces the source in English. It is set only if the count is 1.
    std::optional<std::int64_t> count_;
    std::vector<Text> arguments_;
};

/// A fact in a few words, and its cause or the next step.
struct Description {
    Text title{}, detail{};

    /// Both on one line.
    std::string english() const { return Text::join({title, detail}, ": ").english(); }
};

} // namespace api
