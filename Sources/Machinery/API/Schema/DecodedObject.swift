/// A received object in canonical form, with its strict decoding errors.
package struct DecodedObject: Sendable {
    package var value: Value
    /// Errors such as `unknown field "spec.foo"` and `duplicate field "spec.x"`, in the order of the text.
    package var strictErrors: [String]

    package init(value: Value, strictErrors: [String] = []) {
        self.value = value
        self.strictErrors = strictErrors
    }

    /// The error for a request with `fieldValidation=Strict`; nil if there are no strict errors.
    ///
    /// `expected` is the kind of the resource; usually it equals the object's own kind.
    package func strictFailure(_ kind: GroupVersionKind, expected: String? = nil) -> Status? {
        if strictErrors.isEmpty { return nil }
        let text = "strict decoding error: " + strictErrors.joined(separator: ", ")
        return Self.cannotHandle(kind, expected: expected, because: text)
    }

    /// `Pod in version "v1" cannot be handled as a Pod: ...`
    package static func cannotHandle(
        _ kind: GroupVersionKind, expected: String? = nil, because problem: String
    ) -> Status {
        .badRequest(
            "\(kind.kind) in version \"\(kind.version)\" cannot be handled as a "
                + "\(expected ?? kind.kind): \(problem)")
    }
}

extension Schema {
    /// Returns an object's metadata in canonical form. Use this for kinds that have no type in the schema.
    ///
    /// - Throws: A 400 that names the first value of a wrong type.
    package func decodeMetadata(
        _ metadata: Value, of kind: GroupVersionKind
    ) throws(Status) -> DecodedObject {
        guard let type = type(named: "meta/v1.ObjectMeta") else {
            return DecodedObject(value: metadata)
        }
        do throws(TypeMismatch) {
            guard let object = metadata.object else {
                throw TypeMismatch(
                    given: metadata, expected: TypeMismatch.goName(.object(type.name)))
            }
            var decoder = ObjectDecoder(schema: self, fillsZeros: true)
            let decoded = try decoder.decode(object, as: type)
            return DecodedObject(
                value: .object(decoded),
                strictErrors: decoder.unknownFields.map { "unknown field \"metadata.\($0)\"" })
        } catch {
            throw DecodedObject.cannotHandle(kind, because: error.description)
        }
    }

    /// Decodes a value that has a type but is not a resource, such as the options of a request.
    /// `fillsZeros` works as in `decode`.
    ///
    /// - Throws: A 500 error (as upstream does) that names the first value with a wrong type.
    package func decodeOptions(
        _ value: Value, as typeName: String, fillsZeros: Bool = false
    ) throws(Status) -> Value {
        guard let type = type(named: typeName), let object = value.object else { return value }
        var decoder = ObjectDecoder(schema: self, fillsZeros: fillsZeros)
        do throws(TypeMismatch) {
            return .object(try decoder.decode(object, as: type))
        } catch { throw .plainInternal(error.description) }
    }

    /// Brings an object into canonical form; an object whose kind has no type is left unchanged.
    ///
    /// `duplicates` are the paths that `JSONParser.document` found. `fillsZeros` adds the fields that upstream always
    /// writes (`"resources": {}`), as in stored objects. `known` is the canonical object that `value` was derived from.
    /// Subtrees that the two share in memory are not checked. `keepsEmptyLists` leaves an always-written list unchanged
    /// until the object is stored, so that the client becomes the list's field manager. Set `isTree` where upstream
    /// converts a tree instead of parsing text, because the error messages differ.
    ///
    /// - Throws: A 400 that names the first value of a wrong type.
    package func decode(
        _ value: Value, as kind: GroupVersionKind, duplicates: [String] = [],
        fillsZeros: Bool = true, keepsEmptyLists: Bool = false, like known: Value? = nil,
        isTree: Bool = false
    ) throws(Status) -> DecodedObject {
        let strictErrors =
            duplicates.isEmpty
            ? [] : StrictErrors(unknown: [], duplicates: duplicates, in: value).texts
        guard let entry = entry(of: kind) else {
            return DecodedObject(value: value, strictErrors: strictErrors)
        }
        let type = entry.schema
        guard case .object(let object) = value else {
            let mismatch = TypeMismatch(
                given: value, expected: TypeMismatch.goName(.object(type.name)))
            throw DecodedObject.cannotHandle(kind, because: mismatch.description)
        }
        if CanonicalCheck(schema: self, fillsZeros: fillsZeros)
            .isCanonical(object, entry.canonicalForm, like: known?.object)
        {
            return DecodedObject(value: value, strictErrors: strictErrors)
        }
        var decoder = ObjectDecoder(
            schema: self, fillsZeros: fillsZeros, keepsEmptyLists: keepsEmptyLists)
        do throws(TypeMismatch) {
            let object = try decoder.decode(object, as: type, like: known?.object)
            let errors = StrictErrors(
                unknown: decoder.unknownFields, duplicates: duplicates, in: value)
            return DecodedObject(value: .object(object), strictErrors: errors.texts)
        } catch {
            throw DecodedObject.cannotHandle(
                kind, because: isTree ? error.conversionText : error.description)
        }
    }
}
