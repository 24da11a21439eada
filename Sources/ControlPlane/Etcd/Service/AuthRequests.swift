/// One change to the users or the roles, or a request to enable or disable authentication.
package enum AuthChange: Sendable, Hashable {
    case enable
    case disable
    case addUser(String, Credential)
    case deleteUser(String)
    case changePassword(String, Credential)
    case grantRole(user: String, role: String)
    case revokeRole(user: String, role: String)
    case addRole(String)
    case deleteRole(String)
    case grantPermission(role: String, Permission)
    case revokePermission(role: String, KeyRange)
}

/// How a user authenticates.
package enum Credential: Sendable, Hashable {
    /// No password. The user can authenticate only with a certificate that is issued to the user's name.
    case none
    case password(String)
    /// The form stored in the log, so that passwords cannot be read from a disk.
    case hashed(PasswordHash)
}

/// What a role may do with which keys.
package struct Permission: Sendable, Hashable {
    package enum Kind: Int, Sendable { case read, write, readWrite }

    package var kind: Kind
    package var range: KeyRange

    package init(_ kind: Kind, _ range: KeyRange) {
        self.kind = kind
        self.range = range
    }
}

package struct AuthToken: Sendable, Hashable {
    package var header: ResponseHeader
    package var token: String

    package init(header: ResponseHeader, token: String) {
        self.header = header
        self.token = token
    }
}

package struct AuthStatus: Sendable, Hashable {
    package var header: ResponseHeader
    package var isEnabled: Bool
    /// Grows with every change of users and roles.
    package var revision: UInt64

    package init(header: ResponseHeader, isEnabled: Bool, revision: UInt64) {
        self.header = header
        self.isEnabled = isEnabled
        self.revision = revision
    }
}

/// Names of users or roles, in order.
package struct NameList: Sendable, Hashable {
    package var header: ResponseHeader
    package var names: [String]

    package init(header: ResponseHeader, names: [String]) {
        self.header = header
        self.names = names
    }
}

package struct RolePermissions: Sendable, Hashable {
    package var header: ResponseHeader
    package var permissions: [Permission]

    package init(header: ResponseHeader, permissions: [Permission]) {
        self.header = header
        self.permissions = permissions
    }
}
