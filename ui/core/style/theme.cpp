#include "ui/core/style/theme.h"

#include "ui/core/settings/setting.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/deferred_style.h"
#include "ui/core/style/style_sheet.h"

#include <QApplication>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QLabel>
#include <QPalette>
#include <QProxyStyle>
#include <QStyle>
#include <map>
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
#include <QStyleHints>
#endif

// Q_INIT_RESOURCE must be used in the global namespace. A static library's resources are linked only if they
// are referenced.
static void initQtResources() {
    Q_INIT_RESOURCE(riparium);
}

namespace ui::style {
namespace {

/// Makes labels and tooltips default to plain text, because client-chosen names must not be parsed as HTML.
class PlainTextStyle : public QProxyStyle {
public:
    using QProxyStyle::polish;
    using QProxyStyle::QProxyStyle;
    void polish(QWidget* widget) override {
        QProxyStyle::polish(widget);
        auto* label = qobject_cast<QLabel*>(widget);
        if (label && label->textFormat() == Qt::AutoText) label->setTextFormat(Qt::PlainText);
    }
};

using namespace Qt::StringLiterals;

constexpr qreal body_px = 13.0;

QPalette paletteOf(const Colors& c) {
    QPalette p;
    p.setColor(QPalette::Window, c.window);
    p.setColor(QPalette::WindowText, c.text);
    p.setColor(QPalette::Base, c.surface);
    p.setColor(QPalette::AlternateBase, c.raised);
    p.setColor(QPalette::Text, c.text);
    p.setColor(QPalette::PlaceholderText, c.textFaint);
    p.setColor(QPalette::Button, c.surface);
    p.setColor(QPalette::ButtonText, c.text);
    p.setColor(QPalette::ToolTipBase, c.surface);
    p.setColor(QPalette::ToolTipText, c.text);

    p.setColor(QPalette::Highlight, c.accentTint);
    p.setColor(QPalette::HighlightedText, c.text);
    p.setColor(QPalette::Link, c.accent);
    p.setColor(QPalette::LinkVisited, c.accent);
    p.setColor(QPalette::BrightText, c.onPrimary);

    p.setColor(QPalette::Light, c.raised);
    p.setColor(QPalette::Midlight, c.lineSoft);
    p.setColor(QPalette::Mid, c.line);
    p.setColor(QPalette::Dark, c.line);
    p.setColor(QPalette::Shadow, c.line);

    for (const auto role :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::HighlightedText})
        p.setColor(QPalette::Disabled, role, c.textFaint);
    return p;
}

QFont baseFont(const QString& family) {
    static const QFont platform = QGuiApplication::font();
    QFont base = platform;

    // Inter is optional: the layout also works with the system's sans-serif font.
    const QString wanted = family.isEmpty() ? u"Inter"_s : family;
    if (QFontDatabase::hasFamily(wanted)) base.setFamily(wanted);

    // Respect a large system font. The usual 9 or 10 pt is replaced by the design's 13 px.
    if (base.pointSizeF() < 10.5) base.setPointSizeF(body_px * 72.0 / 96.0);
    base.setHintingPreference(QFont::PreferNoHinting);
    return base;
}

const EnumSetting<Theme::Mode> themeSetting("theme", {{"system", Theme::Mode::system},
                                                      {"light", Theme::Mode::light},
                                                      {"dark", Theme::Mode::dark}});

} // namespace

Theme& Theme::instance() {
    static Theme theme;
    return theme;
}

void Theme::start(QApplication& app, const QString& family) {
    app_ = &app;
    initQtResources();

    const QPalette platform = QGuiApplication::palette();
    platformDark_ =
        platform.color(QPalette::Window).lightness() < platform.color(QPalette::WindowText).lightness();
    mode_ = themeSetting.get();

    QApplication::setStyle(new PlainTextStyle(u"Fusion"_s));
    QApplication::setFont(baseFont(family));
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    connect(app.styleHints(), &QStyleHints::colorSchemeChanged, this, &Theme::apply);
#endif
    apply();
}

void Theme::setMode(Mode mode) {
    mode_ = mode;
    themeSetting.set(mode);
    apply();
}

void Theme::setSystemDark(bool dark) {
    platformDark_ = dark;
    apply();
}

bool Theme::systemIsDark() const {
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    const auto scheme = QGuiApplication::styleHints()->colorScheme();
    if (scheme != Qt::ColorScheme::Unknown) return scheme == Qt::ColorScheme::Dark;
#endif
    return platformDark_;
}

void Theme::apply() {
    const bool dark = mode_ == Mode::dark || (mode_ == Mode::system && systemIsDark());
    if (applied_ && dark == appliedDark_) return;

    applied_ = true;
    appliedDark_ = dark;
    setColors(dark ? darkColors() : lightColors());

    {
        const SkipHiddenPages skip;
        // When one style sheet replaces another, Qt repolishes every widget once for each of its ancestors
        // (updateObjects in qstylesheetstyle.cpp). Removing the old sheet first makes it visit each widget
        // once.
        app_->setStyleSheet({});
        QApplication::setPalette(paletteOf(colors()));
        app_->setStyleSheet(styleSheet(colors()));
    }

    emit changed();
}

static QFont deriveFont(QFont f, Text role) {
    const qreal base = f.pointSizeF();

    switch (role) {
    case Text::caption:
        f.setPointSizeF(base * 11.5 / body_px);
        break;
    case Text::body:
        break;
    case Text::strong:
        f.setWeight(QFont::DemiBold);
        break;
    case Text::title:
        f.setPointSizeF(base * 15 / body_px);
        f.setWeight(QFont::DemiBold);
        break;
    case Text::headline:
        f.setPointSizeF(base * 20 / body_px);
        f.setWeight(QFont::DemiBold);
        break;
    case Text::display:
        f.setPointSizeF(base * 24 / body_px);
        f.setWeight(QFont::DemiBold);
        break;
    case Text::mono:
        f = QFontDatabase::systemFont(QFontDatabase::FixedFont);
        f.setPointSizeF(base * 12.5 / body_px);
        break;
    }
    return f;
}

QFont font(Text role) {
    // Each new QFont looks up its engine again. The map is never destroyed, because fonts must not outlive
    // the application object.
    static auto& derived = *new std::map<Text, std::pair<QFont, QFont>>;
    const QFont base = QGuiApplication::font();
    const auto [at, isNew] = derived.try_emplace(role);
    if (isNew || at->second.first != base) at->second = {base, deriveFont(base, role)};
    return at->second.second;
}

void setStyleProperty(QWidget* widget, const char* name, const QVariant& value) {
    if (widget->property(name) == value) return;
    widget->setProperty(name, value);
    widget->style()->unpolish(widget);
    widget->style()->polish(widget);
}

void setKind(QWidget* button, QLatin1StringView kind) {
    setStyleProperty(button, "kind", QString(kind));
}

void setTone(QWidget* widget, Tone tone) {
    static constexpr std::array words{"normal", "muted", "faint", "accent", "ok", "warning", "bad"};
    setStyleProperty(widget, "tone", QString::fromLatin1(words[static_cast<std::size_t>(tone)]));
}

void styleLabel(QLabel* label, Text role, Tone tone) {
    label->setFont(font(role));
    setTone(label, tone);
}

} // namespace ui::style
