#include "ui/features/schemas/schema_code_edit.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/theme.h"

#include <QRegularExpression>
#include <QRegularExpressionMatch>
#include <QSyntaxHighlighter>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

class SchemaHighlighter : public QSyntaxHighlighter {
public:
    using QSyntaxHighlighter::QSyntaxHighlighter;

protected:
    void highlightBlock(const QString& text) override {
        static const QRegularExpression token(
            uR"re((//.*|/\*.*?\*/)|(/\*.*)|("(?:[^"\\]|\\.)*+"(?=\s*:))|("(?:[^"\\]|\\.)*+"?)|)re"
            uR"re((-?\b\d[\w.]*|\b(?:true|false|null)\b)|)re"
            uR"re(\b(syntax|edition|package|import|option|message|enum|oneof|map|)re"
            uR"re(repeated|optional|required|reserved|extend|service|rpc|returns|string|bytes|bool|)re"
            uR"re(float|double|(?:[su]?int|s?fixed)(?:32|64))\b)re"_s);
        constexpr int open_comment = 2; // The capture group, and the state of a line that ends in a comment.
        constexpr int max_highlighted_length = 2000;

        const style::Colors& c = style::colors();
        const QColor byGroup[] = {c.textMuted,  c.textMuted,  c.az[0].text,
                                  c.az[2].text, c.az[1].text, c.az[3].text};

        const QString prefix = previousBlockState() == open_comment ? u"/*"_s : QString();
        const QString line = prefix + text.left(max_highlighted_length);
        setCurrentBlockState(0);

        for (const QRegularExpressionMatch& match : token.globalMatch(line)) {
            const int start = std::max(0, static_cast<int>(match.capturedStart() - prefix.size()));
            const int end = static_cast<int>(match.capturedEnd() - prefix.size());
            setFormat(start, end - start, byGroup[match.lastCapturedIndex() - 1]);
            if (match.lastCapturedIndex() == open_comment) setCurrentBlockState(open_comment);
        }
    }
};

} // namespace

SchemaCodeEdit::SchemaCodeEdit(Mode mode, const QString& accessibleName, QWidget* parent)
    : CodeEdit(mode, accessibleName, parent) {
    auto* highlighter = new SchemaHighlighter(document());
    connect(&style::Theme::instance(), &style::Theme::changed, highlighter, &QSyntaxHighlighter::rehighlight);
}

} // namespace ui
