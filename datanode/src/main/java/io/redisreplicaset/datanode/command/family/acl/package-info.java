/// The ACL command.
///
/// | file | responsibility |
/// |---|---|
/// | [AclCommands] | the subcommands that list, change, test and delete users |
/// | `AclReports` | the replies of ACL GETUSER and ACL LOG |
/// | `AclDisconnects` | disconnects clients whose user was deleted or lost a channel permission |
/// | `MemberUsers` | restricts ACL SETUSER and ACL DELUSER on a replica set member |
/// | [ProfileUsers] | applies the users that the operator manages |
@NullMarked
package io.redisreplicaset.datanode.command.family.acl;

import org.jspecify.annotations.NullMarked;
