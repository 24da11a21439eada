import API

/// Checks of the standard conditions that many kinds have in their status.
extension Field {
    /// Validates a list of `meta/v1` conditions; each type may appear only once.
    ///
    /// Upstream: kubernetes apimachinery/pkg/apis/meta/v1/validation ValidateConditions.
    @Findings
    func mustBeConditions() -> [FieldError] {
        let types = Seen()
        for condition in items {
            types.mustBeNew(condition["type"])
            condition.mustBeCondition()
        }
    }

    /// Validates one `meta/v1.Condition`, the condition type that all newer kinds share.
    ///
    /// Upstream: kubernetes apimachinery/pkg/apis/meta/v1/validation/validation.go ValidateCondition.
    @Findings
    func mustBeCondition() -> [FieldError] {
        self["type"].mustObey(Names.qualifiedName)
        self["status"].mayBeOneOf("False", "True", "Unknown")
        self["observedGeneration"].mustNotBeNegative()
        if self["lastTransitionTime"].isEmpty { self["lastTransitionTime"].required() }
        self["reason"].mustBeReason()
        if self["message"].text.utf8.count > 32 * 1024 {
            .tooLong(self["message"].path, limit: 32 * 1024)
        }
    }

    private func mustBeReason() -> [FieldError] {
        if isEmpty { return [required()] }
        if text.utf8.count > 1024 { return [.tooLong(path, limit: 1024)] }
        func isLetter(_ byte: UInt8) -> Bool { (0x61...0x7a).contains(byte | 0x20) }
        func isPart(_ byte: UInt8) -> Bool {
            isLetter(byte) || (0x30...0x39).contains(byte) || byte == UInt8(ascii: "_")
        }
        let bytes = Array(text.utf8)
        let isReason =
            isLetter(bytes[0]) && isPart(bytes[bytes.count - 1])
            && bytes.allSatisfy { isPart($0) || ",:".utf8.contains($0) }
        return isReason
            ? []
            : [
                invalid(
                    "a condition reason must start with alphabetic character, optionally followed by "
                        + "a string of alphanumeric characters or '_,:', and must end with an "
                        + "alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',"
                        + "  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is "
                        + "'[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?')")
            ]
    }
}
