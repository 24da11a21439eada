package import Encoding

/// A message without fields: a request that takes no parameters.
package struct EmptyMessage: WireMessage, Hashable {
    package init() {}
    package init(_ fields: WireFields) throws(WireError) {}
    package func write(to writer: inout WireWriter) {}
}

/// A message whose only field is the ID of a lease or a member.
package struct IDMessage: WireMessage, Hashable {
    package var id: UInt64

    package init(_ id: UInt64) { self.id = id }
    package init(_ fields: WireFields) throws(WireError) { id = try fields.uint(1) }
    package func write(to writer: inout WireWriter) { writer.uint(1, id) }
}

/// A message whose only field is the name of a user or a role.
package struct NameMessage: WireMessage, Hashable {
    package var name: String

    package init(_ name: String) { self.name = name }
    package init(_ fields: WireFields) throws(WireError) { name = try fields.text(1) }
    package func write(to writer: inout WireWriter) { writer.text(1, name) }
}

/// A response that has only a header.
package struct HeaderMessage: WireMessage, Hashable {
    package var header: ResponseHeader

    package init(_ header: ResponseHeader) { self.header = header }
    package init(_ fields: WireFields) throws(WireError) { header = try fields.header() }
    package func write(to writer: inout WireWriter) { writer.message(1, header) }
}
