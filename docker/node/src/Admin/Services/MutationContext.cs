using Elastickv.Node.Encryption.Keys;

namespace Elastickv.Node.Admin.Services;

/// <summary>The context of a mutation while it holds the leader's mutation lock.</summary>
/// <param name="Term">
/// The only term in which the entry may be proposed, since another leader may have accepted other mutations.
/// </param>
internal readonly record struct MutationContext(KekWrapper Kek, ulong Term);
