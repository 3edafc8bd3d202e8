/// Users, and what they may do: the rules of Redis 7.0, read, changed, checked and written. No engine, no files.
///
/// | file | duty |
/// |---|---|
/// | [Users], [User] | who can log in; one of them |
/// | [SetUser] | the operator, another node and a backup, with their fixed rights |
/// | [Rules] | all that is said of a user: passwords, and what is allowed |
/// | [Selector] | what may be done with which keys and channels; a user has one or several |
/// | `CommandGrants` | which commands may be run |
/// | [Denial] | why something may not be done |
/// | [KnownCommands], [KnownCommand], [Category], [Channels] | what rules know of commands; the commands say it |
/// | [NamedKey], [KeyAccess] | a key of a request; what is done with it |
/// | `UserLines`, `Glob`, [RuleText], [RuleException] | files of users; patterns; rules as text; what is no rule |
/// | [RuleCost] | how much of the heap users take |
/// | [AclLog] | what was refused lately |
///
/// ```
///   a request passes a user    if it passes one of the selectors
///   a request passes a selector    if the command is granted, and each of its keys and channels is open
/// ```
@NullMarked
package io.redisreplicaset.datanode.acl;

import org.jspecify.annotations.NullMarked;
