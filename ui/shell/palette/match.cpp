#include "ui/shell/palette/match.h"

#include <QStringList>
#include <algorithm>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

enum MatchQuality { wholeWord, beginning, inside, notInTitle };

/// Folds case and strips accents ("Bảng") and a trailing ellipsis ("Create topic…").
QString normalizeForMatching(const QString& text) {
    QString made =
        text.toCaseFolded().simplified().normalized(QString::NormalizationForm_D).replace(u'đ', u'd');
    made.removeIf([](QChar c) { return c.category() == QChar::Mark_NonSpacing; });
    while (made.endsWith(u'…') || made.endsWith(u'.')) made.chop(1);
    return made;
}

bool isInWord(const QString& text, qsizetype at) {
    return at >= 0 && at < text.size() && text[at].isLetterOrNumber();
}

/// The best match of `word` in the title, or `notInTitle` if it does not occur.
MatchQuality matchQualityOf(const QString& title, const QString& word) {
    MatchQuality best = notInTitle;
    for (qsizetype at = title.indexOf(word); at >= 0; at = title.indexOf(word, at + 1)) {
        const bool begins = !isInWord(title, at - 1) || !isInWord(word, 0);
        const bool ends = !isInWord(title, at + word.size());
        best = std::min(best, begins && ends ? wholeWord : begins ? beginning : inside);
    }
    return best;
}

} // namespace

std::optional<int> titleMatchScore(const QString& titled, const QString& kind, const QString& query) {
    const QString title = normalizeForMatching(titled), typed = normalizeForMatching(query);
    if (typed.isEmpty() || title == typed) return 0;

    const MatchQuality phraseFit = matchQualityOf(title, typed);
    if (title.startsWith(typed)) return phraseFit == wholeWord ? 2 : 3;

    int sum = phraseFit == wholeWord ? 4 : phraseFit == beginning ? 5 : 6;
    for (const QString& word : typed.split(u' ')) {
        const MatchQuality fit = matchQualityOf(title, word);
        if (fit == notInTitle && !normalizeForMatching(kind).contains(word)) return std::nullopt;
        sum += 3 * fit;
    }
    return sum;
}

std::optional<int> keywordMatchScore(const QString& title, const QString& keywords, const QString& query) {
    if (keywords.isEmpty()) return std::nullopt;

    const QString terms = normalizeForMatching(keywords), typed = normalizeForMatching(query),
                  all = normalizeForMatching(title) + u' ' + terms;
    if (terms.split(u", "_s).contains(typed)) return 1;

    // Partial keywords rank below titles whose words start with the query.
    int sum = 10;
    for (const QString& word : typed.split(u' ')) {
        const MatchQuality fit = matchQualityOf(all, word);
        if (fit > beginning) return std::nullopt;
        sum += 3 * fit;
    }
    return sum;
}

} // namespace ui
