#include "services/workload/sample_orders.h"

#include <array>
#include <fmt/chrono.h>
#include <string_view>

namespace workload {
namespace {

struct Article {
    const char* sku;
    const char* name;
    std::int64_t cents;
};
constexpr std::array<Article, 10> articles{{{"KT-104", "Espresso cups, set of 4", 2490},
                                            {"KT-220", "Moka pot 300 ml", 3450},
                                            {"ST-011", "Notebook A5, dotted", 890},
                                            {"ST-035", "Fountain pen, fine", 4200},
                                            {"LP-402", "Desk lamp, oak", 7900},
                                            {"TX-118", "Linen tablecloth", 5590},
                                            {"BG-007", "Canvas backpack", 8950},
                                            {"GD-310", "Herb scissors", 1275},
                                            {"GD-044", "Watering can 1.5 l", 2199},
                                            {"BK-901", "The Left Hand of Darkness", 1199}}};
struct Town {
    const char* city;
    const char* country;
};
constexpr std::array<Town, 8> towns{{{"Lyon", "FR"},
                                     {"Hanoi", "VN"},
                                     {"Leipzig", "DE"},
                                     {"Porto", "PT"},
                                     {"Austin", "US"},
                                     {"Kyoto", "JP"},
                                     {"Lagos", "NG"},
                                     {"Montevideo", "UY"}}};
/// Filler text, repeated to pad an order to the requested size.
constexpr std::string_view remarks =
    "Please ring twice. Leave it with the neighbour on the second floor. Wrap it as a present. The gate is "
    "open until six. Call before you come. ";

template <class List>
const auto& pick_random(const List& list, base::Rng& rng) {
    return list[static_cast<std::size_t>(rng.below(list.size()))];
}

std::string format_cents(std::int64_t cents) {
    return fmt::format("{}.{:02}", cents / 100, cents % 100);
}

std::string time_text(base::TimestampMs ms) {
    return fmt::format("{:%Y-%m-%dT%H:%M:%S}.{:03}Z", fmt::gmtime(static_cast<std::time_t>(ms / 1000)),
                       ms % 1000);
}

/// Pads the object to exactly `size` bytes, with a remark if there is room for one.
void pad_to_size(std::string& json, std::size_t size) {
    constexpr std::string_view begin = R"(,"remark":")";
    const std::size_t wanted = size - json.size();

    json.pop_back();
    if (wanted <= begin.size() + 1) {
        json.append(wanted, ' ');
    } else {
        json += begin;
        std::size_t letters = wanted - begin.size() - 1;
        for (; letters > remarks.size(); letters -= remarks.size()) json += remarks;
        json += remarks.substr(0, letters);
        json += '"';
    }

    json += '}';
}

} // namespace

std::string SampleOrders::customer(std::int32_t keys) {
    return fmt::format("customer-{:04}", rng_.below(static_cast<std::uint64_t>(keys)) + 1);
}

std::string SampleOrders::items(std::int64_t& cents) {
    std::string text;
    for (std::uint64_t i = 0, count = 1 + rng_.below(3); i < count; ++i) {
        const Article& article = pick_random(articles, rng_);
        const auto quantity = static_cast<std::int64_t>(1 + rng_.below(3));
        cents += quantity * article.cents;
        text += fmt::format(R"({}{{"sku":"{}","name":"{}","quantity":{},"price":{}}})", i > 0 ? "," : "",
                            article.sku, article.name, quantity, format_cents(article.cents));
    }

    return text;
}

std::string SampleOrders::order(const std::string& customer, base::TimestampMs now, std::int32_t size) {
    const std::int64_t id = ++last_order_id_;
    std::int64_t cents = 0;
    const std::string bought = items(cents);
    const Town& town = pick_random(towns, rng_);

    std::string json = fmt::format(
        R"({{"order_id":{},"customer":"{}","status":"placed","placed_at":"{}","items":[{}],"currency":"EUR",)"
        R"("total":{},"ship_to":{{"city":"{}","country":"{}"}}}})",
        id, customer, time_text(now), bought, format_cents(cents), town.city, town.country);

    const auto wanted = static_cast<std::size_t>(size);
    if (size == 0) return json;
    if (json.size() > wanted) json = fmt::format(R"({{"order_id":{}}})", id);
    if (json.size() < wanted) pad_to_size(json, wanted);
    return json;
}

} // namespace workload
