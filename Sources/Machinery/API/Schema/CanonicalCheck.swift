import Encoding

/// Checks whether an object is already in canonical form, so that `ObjectDecoder` can skip it. Nearly all objects that
/// components send are canonical.
///
/// The check may fail for a canonical object, such as one with an unusual day in a timestamp. The check never passes a
/// non-canonical object. `ObjectDecoder` handles every object that fails.
///
/// Subtrees shared in memory with a known canonical object are skipped. If only one field has changed, the check skips
/// nearly the whole object.
struct CanonicalCheck {
    let schema: Schema
    let fillsZeros: Bool

    func isCanonical(_ object: Object, _ form: CanonicalForm, like known: Object? = nil) -> Bool {
        if let known, object.sharesMembers(with: known) { return true }
        var cursor = 0
        var written = 0
        for index in object.indices {
            guard let position = form.schema.position(of: object.members[index].name, from: cursor)
            else { return false }
            let field = form.fields[position]
            let before = known?.member(field.name, near: index)
            guard isCanonical(object.members[index].value, field, like: before) else {
                return false
            }
            if field.zero.isWritten { written += 1 }
            cursor = position + 1
        }
        return !fillsZeros || written == form.schema.alwaysWritten.count
    }

    private func isCanonical(
        _ value: Value, _ field: CanonicalForm.Field, like known: Value?
    ) -> Bool {
        let mayBeZero = field.zero != .omitted
        switch value {
        case .null:
            if field.zero == .writtenAsNull { return true }
            guard field.zero == .written else { return false }
            switch field.type {
            case .scalar(.time), .scalar(.microTime), .array: return true
            default: return false
            }
        case .string(let text) where !mayBeZero && text.isEmpty: return false
        case .bool(let flag) where !mayBeZero && !flag: return false
        case .int(let number) where !mayBeZero && number == 0: return false
        case .array(let items) where field.zero != .kept && items.isEmpty: return false
        case .object(let object) where !mayBeZero && object.isEmpty: return false
        default:
            if let known, value.isIdentical(to: known) { return true }
            return isCanonical(value, field.type, like: known)
        }
    }

    private func isCanonical(_ value: Value, _ type: FieldForm, like known: Value? = nil) -> Bool {
        switch (type, value) {
        case (.string, .string), (.bool, .bool): return true
        case (.object(let reference), .object(let object)):
            guard let form = reference.form(in: schema) else { return true }
            return isCanonical(object, form, like: known?.object)
        case (.schema(let reference), .object(let object)):
            guard let form = reference.form(in: schema) else { return true }
            return isCanonical(object, form, like: known?.object)
        case (.array(let item), .array(let items)):
            return areCanonical(items, item, like: known?.array)
        case (.map(let item), .object(let object)):
            return known?.object?.sharesMembers(with: object) == true || isSorted(object, item)
        case (.scalar(let type), _):
            if case .null = value { return false }
            do throws(TypeMismatch) {
                return try ScalarDecoder.canonical(value, type) == nil
            } catch { return false }
        default: return false
        }
    }

    private func areCanonical(_ items: [Value], _ type: FieldForm, like known: [Value]?) -> Bool {
        guard let known else { return items.allSatisfy { isCanonical($0, type) } }
        if items.sharesStorage(with: known) { return true }
        for index in items.indices {
            let before = index < known.count ? known[index] : nil
            guard isCanonical(items[index], type, like: before) else { return false }
        }
        return true
    }

    private func isSorted(_ object: Object, _ item: FieldForm) -> Bool {
        for index in object.indices {
            if index > 0, !object[index - 1].name.precedesByBytes(object[index].name) {
                return false
            }
            guard isCanonical(object[index].value, item) else { return false }
        }
        return true
    }
}
