using Elastickv.Node.Encryption.Keys;

namespace Elastickv.Node.Admin.Services;

/// <summary>
/// The KEK and Raft term that an admin call uses while it changes the encryption state under the leader's lock.
/// </summary>
/// <param name="Term">
/// The only term in which the entry may be proposed, since another leader may have accepted other mutations.
/// </param>
internal readonly record struct MutationContext(KekWrapper Kek, ulong Term);
