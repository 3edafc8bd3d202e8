/// ACL users and their permissions: parses, checks and formats Redis 7.4 ACL rules. Uses neither the engine nor files.
///
/// | file | responsibility |
/// |---|---|
/// | [Users], [User] | the table of ACL users; one user |
/// | [InternalUser] | the internal users (operator, peer data node, backup), with fixed permissions |
/// | [Rules] | a user's flags, passwords and selectors |
/// | [Selector] | a set of allowed commands, keys and channels; a user has one or more |
/// | `CommandGrants` | the commands that a selector allows |
/// | [Denial] | the reason why a request was denied |
/// | [KnownCommands], [KnownCommand], [Category], [Channels] | the command metadata that ACL rules need |
/// | `OtherVersionNames` | the commands and categories of other versions that a rule may name |
/// | [NamedKey], [KeyAccess] | a key argument of a request; the access that it needs |
/// | `AclFileParser`, `Glob`, [RuleText], [RuleException] | ACL file parser; patterns; text encoding; invalid rules |
/// | [RuleCost] | estimates the heap usage of users |
/// | [AclLog] | recent denials, for ACL LOG |
///
/// ```
///   a user allows a request        if any of its selectors does
///   a selector allows a request    if it allows the command and each of its keys and channels
/// ```
@NullMarked
package io.redisreplicaset.datanode.acl;

import org.jspecify.annotations.NullMarked;
