#pragma once
// What differs when the window runs in the image of packaging/browser, and is shown in a web browser. Outside
// that image, these functions do nothing. Thread: main. Source: decision 0196.

class QObject;
class QWidget;

namespace ui {

/// Follows the browser's dark mode and pixel density, and handles links, which nothing in the container could
/// open. REQUIRES: the theme has started.
void adaptToBrowser(QObject* owner);

/// Call it before the first window is shown.
void fillBrowserPage(QWidget& window);

} // namespace ui
