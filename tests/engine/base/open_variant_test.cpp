#ifndef Q_MOC_RUN
#include "base/open_variant.h"
#endif
#include "support/test_program.h"

#include <memory>

namespace {

struct Text {
    std::string value;
};
struct Counted {
    std::shared_ptr<int> owners;
};
struct ShapeTag {
    template <class T>
    static constexpr bool accepts = base::TypeList<Text, Counted>::contains<T>;
};
using TextOrCounted = base::OpenVariant<ShapeTag>;

static_assert(std::is_convertible_v<Text, TextOrCounted> && !std::is_convertible_v<int, TextOrCounted>);

} // namespace

class OpenVariantTest : public QObject {
    Q_OBJECT
private slots:
    void only_the_held_type_is_accessible() {
        const TextOrCounted value = Text{"a"};
        QCOMPARE(value.get<Text>().value, std::string("a"));
        QVERIFY(!value.is<Counted>());
        QVERIFY(!value.get_if<Counted>());
        QVERIFY_THROWS_EXCEPTION(std::bad_variant_access, value.get<Counted>());
    }
    void a_copy_is_independent() {
        const TextOrCounted original = Text{"a"};
        TextOrCounted copy = original;
        copy.get<Text>().value = "b";
        QCOMPARE(original.get<Text>().value, std::string("a"));
    }
    void the_value_is_destroyed_once_when_it_is_replaced() {
        const auto owners = std::make_shared<int>();
        TextOrCounted first = Counted{owners};
        TextOrCounted second = std::move(first);
        QCOMPARE(owners.use_count(), 2L);
        second = Text{};
        QCOMPARE(owners.use_count(), 1L);
    }
    void a_visitor_sees_only_listed_types() {
        const TextOrCounted value = Text{"a"};
        int calls = 0;
        QVERIFY(!value.visit(base::TypeList<Counted>(), [&](const Counted&) { ++calls; }));
        QVERIFY(value.visit(base::TypeList<Counted, Text>(), [&](const auto&) { ++calls; }));
        QVERIFY(!TextOrCounted().visit(base::TypeList<Counted, Text>(), [&](const auto&) { ++calls; }));
        QCOMPARE(calls, 1);
    }
};

RIPARIUM_TEST(OpenVariantTest)
#include "open_variant_test.moc"
