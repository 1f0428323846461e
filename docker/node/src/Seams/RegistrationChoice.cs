using Elastickv.Node.Consensus;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Seams;

/// <summary>Chooses the registrations that a node attempts now.</summary>
internal delegate IEnumerable<Registration> RegistrationChoice(NodeCipher cipher, GroupStatus status, TimeSpan now);
