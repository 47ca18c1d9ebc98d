#include "serde/templates/built_in_templates.h"

#include "base/spelling.h"

#include <fmt/ranges.h>

namespace serde {

RecordTemplate sample_orders(std::int32_t keys, std::int32_t max_bytes) {
    constexpr std::int32_t largest_order_bytes = 350;

    RecordTemplate orders{.name = std::string(sample_orders_name)};
    if (keys > 0) orders.key.text = "customer-{{random 0001 " + std::to_string(keys) + " as customer}}";

    if (max_bytes > 0 && max_bytes < largest_order_bytes) {
        orders.value.text = R"({"order_id":{{sequence}}})";
        return orders;
    }

    const std::string customer = keys > 0 ? "{{customer}}" : "{{random 0001 1000}}";
    orders.value.text =
        R"({"order_id":{{sequence}},"customer":"customer-)" + customer +
        R"(","status":"placed","placed_at":"{{now}}","items":[{"sku":"KT-{{random 100 999}}",)"
        R"("name":{{choice "Espresso cups" "Fountain pen" "Desk lamp, oak" "Canvas backpack"}},)"
        R"("quantity":1,"price":{{random 8.90 299.00 as price}}},)"
        R"({"sku":"ST-011","name":"Greeting card","quantity":{{random 1 3}},"price":0.00}],)"
        R"("currency":"EUR","total":{{price}},"ship_to":{{choice )"
        R"({"city":"Lyon","country":"FR"} {"city":"Hanoi","country":"VN"} )"
        R"({"city":"Leipzig","country":"DE"} {"city":"Porto","country":"PT"} )"
        R"({"city":"Austin","country":"US"} {"city":"Kyoto","country":"JP"} )"
        R"({"city":"Lagos","country":"NG"} {"city":"Montevideo","country":"UY"} }}})";
    return orders;
}

std::vector<RecordTemplate> built_in_templates() {
    return {sample_orders()};
}

base::Result<RecordTemplate> find_template(std::span<const RecordTemplate> saved, std::string_view wanted) {
    const std::vector<RecordTemplate> built_in = built_in_templates();

    std::vector<std::string_view> names;
    for (const auto list : {saved, std::span(built_in)}) {
        for (const RecordTemplate& candidate : list) {
            if (candidate.name == wanted) return candidate;
            names.push_back(candidate.name);
        }
    }

    const std::string_view closest = base::closest_spelling(wanted, names);
    const std::string hint = closest.empty() ? fmt::format("The templates are: {}.", fmt::join(names, ", "))
                                             : fmt::format("Did you mean {}?", closest);
    return base::Error(base::ErrorCategory::not_found,
                       fmt::format("There is no template {:?}. {}", wanted, hint));
}

} // namespace serde
