#pragma once
// Finds the array fields of any message and makes one of them large. Test code only.

#include "kafka/wire/decoder.h"
#include "kafka/wire/encoder.h"
#include "kafka/wire/visitor.h"

#include <string>
#include <utility>
#include <vector>

namespace test_support {

/// A visitor that only descends into nested structs.
class StructWalker : public wire::Visitor {
public:
    StructWalker(std::int16_t version, bool flexible) : Visitor(version, flexible) {
        tagged_fields_ = flexible;
    }

    using Spec = const wire::FieldSpec&;
    void visit(const char*, bool&, Spec) override {}
    void visit(const char*, std::int8_t&, Spec) override {}
    void visit(const char*, std::int16_t&, Spec) override {}
    void visit(const char*, std::uint16_t&, Spec) override {}
    void visit(const char*, std::int32_t&, Spec) override {}
    void visit(const char*, std::uint32_t&, Spec) override {}
    void visit(const char*, std::int64_t&, Spec) override {}
    void visit(const char*, double&, Spec) override {}
    void visit(const char*, base::Uuid&, Spec) override {}
    void visit(const char*, std::string&, Spec) override {}
    void visit(const char*, std::optional<std::string>&, Spec) override {}
    void visit(const char*, std::vector<base::Byte>&, Spec) override {}
    void visit(const char*, std::optional<std::vector<base::Byte>>&, Spec) override {}
    void visit(const char*, wire::Records&, Spec) override {}
    void visit(const char*, wire::Struct& v, Spec) override { v.fields(*this); }
    void visit(const char*, wire::StructRef& v, Spec) override {
        if (v.get()) v.get()->fields(*this);
    }
    void visit(const char*, wire::ArrayRef&, Spec) override {}
};

/// Lists the paths of all array fields, such as "/topics/partitions". It gives empty arrays an element.
class ArrayFinder final : public StructWalker {
public:
    using StructWalker::StructWalker;
    using StructWalker::visit;
    void visit(const char* name, wire::ArrayRef& array, Spec) override {
        const std::string outer = std::exchange(path_, path_ + '/' + name);
        paths.push_back(path_);
        array.start(1);
        array.visit_new(*this);
        path_ = outer;
    }

    std::vector<std::string> paths;

private:
    std::string path_;
};

class ElementCounter final : public StructWalker {
public:
    using StructWalker::StructWalker;
    using StructWalker::visit;
    void visit(const char*, wire::ArrayRef& array, Spec) override {
        count += array.size();
        for (std::size_t i = 0; i < array.size(); ++i) array.visit_at(i, *this);
    }

    std::size_t count = 0;
};

/// Makes an element unique by changing its first name, id or index. Element 0 stays as it is.
class ElementNumberer final : public StructWalker {
public:
    using StructWalker::StructWalker;
    using StructWalker::visit;

    void number(wire::ArrayRef& array, std::size_t index) {
        number_ = static_cast<std::int32_t>(index);
        array.visit_at(index, *this);
    }
    void visit(const char*, std::int32_t& v, Spec) override { v += take(); }
    void visit(const char*, std::int64_t& v, Spec) override { v += take(); }
    void visit(const char*, base::Uuid& v, Spec) override {
        if (number_ != 0 && !v.is_zero()) base::store_be(v.bytes.data(), take());
    }
    void visit(const char* name, std::string& v, Spec) override {
        if (number_ != 0 && !std::string_view(name).ends_with("_type")) v += std::to_string(take());
    }
    void visit(const char* name, std::optional<std::string>& v, Spec spec) override {
        if (v) visit(name, *v, spec);
    }
    void visit(const char*, wire::ArrayRef& array, Spec) override {
        if (array.size() > 0) array.visit_at(0, *this);
    }

private:
    std::int32_t take() { return std::exchange(number_, 0); }

    std::int32_t number_ = 0;
};

/// Fills the array at `path` with copies of its first element.
class ArrayGrower final : public StructWalker {
public:
    struct Goal {
        std::string path;
        std::size_t elements = 0; ///< Includes the elements of nested arrays.
        bool distinct = false;
    };
    ArrayGrower(std::int16_t version, bool flexible, Goal goal)
        : StructWalker(version, flexible), goal_(std::move(goal)) {}

    using StructWalker::visit;
    void visit(const char* name, wire::ArrayRef& array, Spec) override {
        const std::string outer = std::exchange(path_, path_ + '/' + name);
        if ((goal_.path + '/').starts_with(path_ + '/')) {
            if (array.size() == 0) {
                StructWalker defaults(version(), flexible());
                array.start(1);
                array.visit_new(defaults);
            }

            if (path_ == goal_.path)
                grow(array);
            else
                array.visit_at(0, *this);
        }

        path_ = outer;
    }

private:
    void grow(wire::ArrayRef& array) const {
        ElementCounter nested(version(), flexible());
        array.visit_at(0, nested);
        const std::size_t count = goal_.elements / (1 + nested.count);

        wire::Encoder encoder(version(), flexible());
        array.visit_at(0, encoder);
        std::string one, all;
        for (const base::Buffer& part : encoder.take()) one += base::as_text(part.bytes());
        for (std::size_t i = 0; i < count; ++i) all += one;

        wire::Decoder decoder(base::Buffer::copy_of(base::as_bytes(all)), version(), flexible());
        ElementNumberer numberer(version(), flexible());
        array.start(count);
        for (std::size_t i = 0; i < count; ++i) {
            array.visit_new(decoder);
            if (goal_.distinct) numberer.number(array, i);
        }
    }

    Goal goal_;
    std::string path_;
};

} // namespace test_support
